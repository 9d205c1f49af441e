# SPDX-License-Identifier: Apache-2.0
mainstay_library(history
  SOURCES audit.cpp availability.cpp chronicle.cpp events.cpp fact.cpp incident_report.cpp incidents.cpp inventory.cpp journal.cpp
          recorder.cpp splice.cpp visibility.cpp
  DEPENDS mainstay_report)

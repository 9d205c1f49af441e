# SPDX-License-Identifier: Apache-2.0
mainstay_library(forecast
  SOURCES assumptions.cpp elections.cpp extract.cpp fencing_faults.cpp fencing_forecast.cpp forecast.cpp health.cpp moves.cpp places.cpp
          prediction.cpp repaired.cpp replicas.cpp services.cpp steadiness.cpp side_effects.cpp
  DEPENDS mainstay_cib_edit mainstay_fencing mainstay_healing mainstay_planner mainstay_scheduler PkgConfig::pugixml)

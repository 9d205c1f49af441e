# SPDX-License-Identifier: Apache-2.0
mainstay_library(metrics
  SOURCES corosync.cpp counters.cpp exposition.cpp mainstay.cpp pacemaker.cpp role_checks.cpp
  DEPENDS mainstay_cib mainstay_ipc mainstay_report PkgConfig::pugixml)

mainstay_program(mainstay-metrics DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES connection.cpp limits.cpp main.cpp queries.cpp DEPENDS mainstay_metrics)
mainstay_carries_libraries(mainstay-metrics)

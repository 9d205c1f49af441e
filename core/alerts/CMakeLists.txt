# SPDX-License-Identifier: Apache-2.0
mainstay_library(alerts SOURCES alert_agents.cpp calls.cpp DEPENDS mainstay_cib mainstay_os)

mainstay_program(mainstay-alert DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay SOURCES agent_main.cpp DEPENDS mainstay_base)
install(PROGRAMS mainstay-alert-webhook DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay)

# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(openipmi REQUIRED IMPORTED_TARGET OpenIPMI OpenIPMIposix)
mainstay_agent_plugin(fence_ipmilan SOURCES ipmilan_agent.cpp bmc_session.cpp DEPENDS mainstay_shared_power PkgConfig::openipmi)

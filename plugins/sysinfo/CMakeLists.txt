# SPDX-License-Identifier: Apache-2.0
mainstay_library(sysinfo SOURCES disk_space.cpp host_facts.cpp DEPENDS mainstay_base)
mainstay_agent_plugin(sysinfo OCF SysInfo SOURCES sysinfo_agent.cpp DEPENDS mainstay_sysinfo mainstay_shared_pseudo)

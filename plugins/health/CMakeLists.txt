# SPDX-License-Identifier: Apache-2.0
mainstay_library(health SOURCES cpu_times.cpp health_agent.cpp DEPENDS mainstay_base mainstay_shared_pseudo)
mainstay_agent_plugin(health-cpu OCF HealthCPU SOURCES cpu_plugin.cpp DEPENDS mainstay_health)
mainstay_agent_plugin(health-iowait OCF HealthIOWait SOURCES iowait_plugin.cpp DEPENDS mainstay_health)

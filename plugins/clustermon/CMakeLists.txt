# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(clustermon OCF ClusterMon SOURCES clustermon_agent.cpp DEPENDS mainstay_shared_process mainstay_shared_pseudo)

# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(ethmonitor OCF ethmonitor SOURCES ethmonitor_agent.cpp link_check.cpp
                      DEPENDS mainstay_shared_network mainstay_shared_process mainstay_shared_pseudo)

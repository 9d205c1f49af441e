# SPDX-License-Identifier: Apache-2.0
mainstay_library(route SOURCES settings.cpp DEPENDS mainstay_agent_header mainstay_netlink)
mainstay_agent_plugin(route OCF Route SOURCES route_agent.cpp DEPENDS mainstay_route mainstay_shared_network)

# SPDX-License-Identifier: Apache-2.0
mainstay_library(ipaddr2 SOURCES announcer.cpp ipaddr2_agent.cpp served.cpp settings.cpp
                 DEPENDS mainstay_base mainstay_agent_header mainstay_netlink mainstay_shared_network)
mainstay_agent_plugin(ipaddr2 OCF IPaddr2 SOURCES plugin.cpp DEPENDS mainstay_ipaddr2)

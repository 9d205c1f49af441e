# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(portblock OCF portblock SOURCES portblock_agent.cpp firewall.cpp rules.cpp started_mark.cpp DEPENDS mainstay_base mainstay_shared_pseudo)

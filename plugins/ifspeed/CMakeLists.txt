# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(ifspeed OCF ifspeed SOURCES ifspeed_agent.cpp link_speed.cpp DEPENDS mainstay_shared_network mainstay_shared_pseudo)

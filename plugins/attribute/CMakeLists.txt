# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(attribute OCF attribute SOURCES attribute_agent.cpp DEPENDS mainstay_base mainstay_shared_pseudo)

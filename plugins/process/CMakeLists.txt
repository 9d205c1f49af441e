# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(process OCF process SOURCES process_agent.cpp settings.cpp DEPENDS mainstay_agent_header)

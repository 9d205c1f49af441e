# SPDX-License-Identifier: Apache-2.0
mainstay_library(ping SOURCES echo.cpp settings.cpp DEPENDS mainstay_base mainstay_agent_header mainstay_shared_pseudo)
mainstay_agent_plugin(ping OCF ping SOURCES ping_agent.cpp DEPENDS mainstay_ping mainstay_shared_pseudo)

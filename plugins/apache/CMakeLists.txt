# SPDX-License-Identifier: Apache-2.0
mainstay_library(apache SOURCES apache_agent.cpp apache_config.cpp http_get.cpp installation.cpp page_check.cpp server_process.cpp
                 DEPENDS mainstay_base mainstay_agent_header mainstay_shared_systemd mainstay_http Threads::Threads)
mainstay_agent_plugin(apache OCF apache SOURCES plugin.cpp DEPENDS mainstay_apache)

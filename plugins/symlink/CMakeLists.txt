# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(symlink OCF symlink SOURCES symlink_agent.cpp name_watch.cpp DEPENDS mainstay_base)

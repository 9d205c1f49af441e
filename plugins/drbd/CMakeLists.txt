# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(drbd SOURCES drbd_agent.cpp kernel.cpp messages.cpp DEPENDS mainstay_shared_partial)

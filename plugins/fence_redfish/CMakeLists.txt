# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(fence_redfish SOURCES redfish_agent.cpp https_client.cpp DEPENDS mainstay_shared_power mainstay_http_tls)

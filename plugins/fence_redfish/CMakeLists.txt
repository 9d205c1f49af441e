# SPDX-License-Identifier: Apache-2.0
find_package(OpenSSL 3.0 REQUIRED)
mainstay_agent_plugin(fence_redfish SOURCES redfish_agent.cpp https_client.cpp DEPENDS mainstay_shared_power OpenSSL::SSL Boost::headers)

# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_api LABEL unit
  SOURCES browser_test.cpp host_client_test.cpp host_key_test.cpp host_request_test.cpp invitation_test.cpp known_hosts_test.cpp
          login_rate_limiter_test.cpp messages_test.cpp routes_test.cpp
  DEPENDS mainstay_api mainstay_api_tls)

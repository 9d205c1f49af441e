# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_remote LABEL unit SOURCES host_client_test.cpp host_key_test.cpp http_test.cpp invitation_test.cpp known_hosts_test.cpp host_request_test.cpp DEPENDS mainstay_remote_tls)

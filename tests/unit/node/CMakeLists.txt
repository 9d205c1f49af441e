# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_node LABEL unit SOURCES audit_test.cpp cluster_engine_test.cpp cluster_role_test.cpp history_log_test.cpp
  load_limit_test.cpp relayed_requests_test.cpp requests_test.cpp restart_test.cpp self_check_test.cpp watchdog_test.cpp
  DEPENDS mainstay_node)

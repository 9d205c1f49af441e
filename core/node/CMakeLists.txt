# SPDX-License-Identifier: Apache-2.0
mainstay_library(node
  SOURCES audit.cpp cib_writer.cpp cluster_engine.cpp cluster_role.cpp history_log.cpp holds.cpp load_limit.cpp node.cpp notices.cpp
          relayed_requests.cpp requests.cpp restart_record_file.cpp restart_query.cpp stored_cib.cpp self_check.cpp versions.cpp
          role_answers.cpp unit_guard.cpp watchdog.cpp
  DEPENDS mainstay_controller mainstay_executor mainstay_membership mainstay_corosync_conf mainstay_ipc mainstay_cib_store mainstay_alerts
          mainstay_metrics mainstay_history mainstay_os)

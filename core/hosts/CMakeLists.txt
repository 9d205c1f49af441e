# SPDX-License-Identifier: Apache-2.0
mainstay_library(hosts
  SOURCES archive.cpp backup.cpp booth.cpp checkpoints.cpp cluster.cpp cluster_hosts.cpp confirmation.cpp gates.cpp hosts_lock.cpp
          import.cpp journals.cpp pcsd_files.cpp quorum_device.cpp recorded_procedure.cpp recovery_sites.cpp remote_hosts.cpp root_service.cpp
          sbd.cpp secrets.cpp ssh.cpp this_host.cpp unit_state.cpp verbs.cpp
  DEPENDS mainstay_client mainstay_history mainstay_membership mainstay_api_transport mainstay_remote_key)
mainstay_embed_script(mainstay_hosts orders.sh mainstay::cli orders_script)
mainstay_optimize_for_size(mainstay_hosts)

# SPDX-License-Identifier: Apache-2.0
mainstay_library(commands
  SOURCES agent.cpp agents.cpp apply.cpp attributes.cpp booth.cpp check.cpp checkpoint.cpp cib.cpp cluster.cpp cluster_membership.cpp
          cluster_reboot.cpp cluster_services.cpp cluster_setup.cpp command_hints.cpp commands.cpp completion.cpp completion_scripts.cpp
          config.cpp constraint.cpp corosync.cpp corosync_view.cpp dr.cpp drill.cpp events.cpp formats.cpp graph.cpp help.cpp host.cpp
          import.cpp labels.cpp new_hosts.cpp node.cpp older_syntax.cpp pcs_version.cpp plan.cpp program.cpp property.cpp qdevice.cpp
          quorum_device.cpp remote_nodes.cpp resource_actions.cpp resource_definition.cpp resource_edits.cpp
          resource_relocation.cpp resource_secret.cpp resource_status.cpp
          sbd.cpp simulate.cpp status.cpp status_monitoring.cpp status_query.cpp stonith.cpp stonith_devices.cpp
          stonith_disks.cpp uidgid.cpp view.cpp
  DEPENDS mainstay_procedures)
target_compile_definitions(mainstay_commands PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}")
mainstay_optimize_for_size(mainstay_commands)

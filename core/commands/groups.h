// SPDX-License-Identifier: Apache-2.0
// The parts of commands(). Each file keeps its rows beside their handlers, and a group that spans
// several files joins their lists. For core/commands only.
#pragma once

#include <initializer_list>
#include <vector>

#include "core/client/command.h"
#include "core/commands/shared_options.h"

namespace mainstay::cli {

// agent.cpp
Command agent_command();
// agents.cpp
CommandList resource_agent_commands();
Command agents_command();
// apply.cpp
Command apply_command();
CommandList config_file_commands();
// booth.cpp
Command booth_command();
// check.cpp
Command check_command();
CommandList host_operation_commands();
// checkpoint.cpp
CommandList config_checkpoint_commands();
// cib.cpp
CommandList cluster_cib_commands();
CommandList description_commands();  ///< of resources and fence devices
Command cib_command();
Command verify_command();
// cluster.cpp
Command cluster_command();
// cluster_reboot.cpp
CommandList cluster_reboot_commands();
// cluster_services.cpp
CommandList cluster_service_commands();
// cluster_setup.cpp
CommandList cluster_membership_commands();
CommandList cluster_setup_commands();
// completion_scripts.cpp
Command completion_command();
// config.cpp
CommandList cluster_report_commands();
Command config_command();
// constraint.cpp
Command constraint_command();
// corosync.cpp
CommandList cluster_corosync_commands();
CommandList node_corosync_commands();
CommandList quorum_corosync_commands();
// dr.cpp
Command recovery_command();
// drill.cpp
Command drill_command();
// host.cpp
CommandList cluster_auth_commands();
Command host_command();
Command pcsd_command();
Command client_command();
CommandList status_pcsd_commands();
// import.cpp
Command import_command();
// labels.cpp
Command tag_command();
Command acl_command();
Command alert_command();
// node.cpp
Command node_command();
// plan.cpp
Command simulate_command();
Command plan_command();
Command explain_command();
Command graph_command();
Command view_command();
// property.cpp
Command property_command();
// qdevice.cpp
Command qdevice_command();
// quorum_device.cpp
CommandList quorum_device_commands();
// remote_nodes.cpp
CommandList remote_node_commands();
int distribute_remote_keys(const Invocation& invocation, const Strings& nodes);
// resource_actions.cpp
CommandList resource_action_commands();
CommandList host_action_commands();
// resource_definition.cpp
CommandList status_resources_commands();
CommandList resource_definition_commands();
Command resource_command();
// resource_edits.cpp
CommandList common_resource_commands();  ///< also of fence devices, which are resources
CommandList resource_edit_commands();
// resource_relocation.cpp
CommandList resource_relocation_commands();
// resource_secret.cpp
CommandList resource_secret_commands();
// sbd.cpp
CommandList stonith_sbd_commands();
// status.cpp
CommandList cluster_status_commands();
Command status_command();
Command quorum_command();
// events.cpp
Command events_command();
Command availability_command();
Command audit_command();
// status_query.cpp
CommandList status_query_commands();
// stonith.cpp
Command stonith_command();
// stonith_devices.cpp
CommandList stonith_device_commands();
// stonith_disks.cpp
CommandList stonith_disk_commands();
// uidgid.cpp
CommandList cluster_uidgid_commands();

std::vector<Command> joined(std::initializer_list<CommandList> lists);

}  // namespace mainstay::cli

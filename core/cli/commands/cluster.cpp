// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster …`, `host`, `pcsd`, `status` and `quorum`: most of them ask more than a CIB.
#include <algorithm>
#include <array>

#include "core/cib_edit/nodes.h"
#include "core/cli/commands/groups.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> add_guest(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_guest_node(at.cib, request.args));
}
Result<CommandResult> remove_guest(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() == 1
             ? answer(cib_edit::remove_guest_node(at.cib, request.args[0]))
             : usage_error("wants the name, address or resource of a guest node");
}
Result<CommandResult> remove_remote(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() == 1 ? answer(cib_edit::remove_remote_node(at.cib, request.args[0]))
                                  : usage_error("wants the name or address of a remote node");
}
Result<CommandResult> clear_node(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() != 1) {
    return usage_error("cluster node clear wants the name of a node");
  }
  const std::string& name = request.args[0];
  const auto is_it = [&name](const model::Node& node) { return node.name == name; };
  if (at.cluster && std::ranges::any_of(at.cluster->view.configured, is_it)) {
    return fail(Errc::conflict, "node '" + name +
                                    "' seems to be still in the cluster; this command is for "
                                    "nodes that have been removed: mainstay cluster node remove");
  }
  const Status safe = request.force ? Done{} : cib_edit::check_node_removal(at.cib, name, at.now);
  return safe ? Result<CommandResult>(cib_edit::forget_node(at.cib, name)) : safe.error();
}

constexpr auto kClusterNodeCommands = command_table({
    {"clear", "Forget a node that is no longer of the cluster", "NODE", clear_node},
    {"remove-remote,delete-remote", "Take it out", "NODE|ADDRESS", remove_remote, kOfReached},
    {.names = "add-guest",
     .text = "Configure a resource as a guest node; nothing runs there yet",
     .args =
         "NODE RESOURCE [remote-addr=ADDRESS] [remote-port=PORT] [remote-connect-timeout=DURATION]",
     .run = add_guest,
     .options = kOfReached,
     .can_wait = true},
    {.names = "remove-guest,delete-guest",
     .text = "Make it a plain resource again",
     .args = "NODE|ADDRESS|RESOURCE",
     .run = remove_guest,
     .options = kOfReached,
     .can_wait = true},
});

}  // namespace

Command cluster_command() {
  static const std::vector<Command> of_nodes =
      joined({cluster_membership_commands(), kClusterNodeCommands, remote_node_commands()});
  const std::array<Command, 1> node = {
      {{.names = "node", .text = "Add and remove nodes", .commands = of_nodes}}};
  static const std::vector<Command> all =
      joined({cluster_setup_commands(), cluster_corosync_commands(), cluster_service_commands(),
              node, cluster_status_commands(), cluster_cib_commands(), cluster_report_commands(),
              cluster_uidgid_commands(), cluster_auth_commands()});
  return {.names = "cluster", .text = "Set up, start and stop the cluster", .commands = all};
}

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster …`, `host`, `pcsd`, `status` and `quorum`. Most of them need more than a CIB.
#include <algorithm>
#include <array>

#include "core/cib_edit/nodes.h"
#include "core/commands/groups.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> clear_node(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() != 1) {
    return usage_error("'cluster node clear' requires exactly one node name");
  }
  const std::string& name = request.args[0];
  const auto is_it = [&name](const model::Node& node) { return node.name == name; };
  if (at.cluster && std::ranges::any_of(at.cluster->view.configured, is_it)) {
    return fail(Errc::conflict, "cannot clear node '" + name +
                                    "': it seems to be still in the cluster. Use 'mainstay cluster "
                                    "node remove' to remove it");
  }
  if (std::ranges::count(cib_edit::remote_node_names(at.cib), name) > 0) {
    return fail(Errc::conflict, "cannot clear node '" + name +
                                    "': it is a remote or guest node. Use 'mainstay cluster node "
                                    "remove-remote' or 'remove-guest'");
  }
  const Status safe = request.force ? Done{} : cib_edit::check_node_removal(at.cib, name, at.now);
  return safe ? Result<CommandResult>(cib_edit::forget_node(at.cib, name)) : safe.error();
}

Result<CommandResult> rename_in_cib(const Snapshot& at, const CommandArgs& request) {
  const Strings& args = request.args;
  if (args.size() != 2 || args[0] == args[1] || args[0].empty() || args[1].empty()) {
    return usage_error("renaming a node requires its old name and its new name");
  }
  const auto is_configured = [&at](const std::string& name) {
    return std::ranges::count(at.cluster->view.configured, name, &model::Node::name) > 0;
  };
  if (at.cluster && !request.force && (is_configured(args[0]) || !is_configured(args[1]))) {
    return fail(Errc::conflict,
                formatted("cannot rename node '{}' in the CIB: it is not named '{}' in "
                          "corosync.conf. Run 'mainstay cluster node rename-corosync' first, or "
                          "use --force to override",
                          args[0], args[1]));
  }
  return CommandResult(cib_edit::rename_node_references(at.cib, args[0], args[1]));
}

constexpr std::array kRenameOptions = {kUnusedConf};

constexpr auto kClusterNodeCommands = command_table({
    {"clear",
     "Remove a former node from the CIB\n"
     "Use this command for a node that is no longer in corosync.conf. To remove a current node, "
     "use 'cluster node remove'.",
     "NODE", "mainstay cluster node clear node3", clear_node},
    {"rename-cib",
     "Replace the name of a node in constraints, rules, fencing levels and fence devices\n"
     "Run this command after 'cluster node rename-corosync'.",
     "OLD NEW", "mainstay cluster node rename-cib node3 db3", rename_in_cib, kRenameOptions},
});

}  // namespace

Command cluster_command() {
  static const std::vector<Command> of_nodes =
      joined({cluster_membership_commands(), node_corosync_commands(), kClusterNodeCommands,
              remote_node_commands()});
  const std::array<Command, 1> node = {{with_heading(
      "Nodes", {.names = "node", .text = "Add and remove nodes", .commands = of_nodes})}};
  static const std::vector<Command> all =
      joined({cluster_setup_commands(), cluster_auth_commands(), node, cluster_service_commands(),
              cluster_reboot_commands(), cluster_status_commands(), cluster_corosync_commands(),
              cluster_uidgid_commands(), cluster_cib_commands(), cluster_report_commands()});
  return {
      .names = "cluster", .text = "Set up, start, stop and configure the cluster", .commands = all};
}

}  // namespace mainstay::cli

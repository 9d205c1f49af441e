// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster node add-remote|add-guest|remove-remote|remove-guest`, `cluster authkey
// remote`.
#include "core/cib_edit/remote_nodes.h"

#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/nodes.h"
#include "core/cib_edit/resources.h"
#include "core/cib_edit/settings.h"
#include "core/client/planned.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/remote_hosts.h"
#include "core/procedures/host_inspection.h"
#include "core/report/config/node_references.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using cib_edit::RemoteNode;

constexpr Duration kDrainTimeout = std::chrono::hours(1);

int print_any_error(const Error& error) {
  return is_usage_error(error) ? print_usage_error(error.context) : print_error(error);
}

/// Only a host that is another node is an error, because a script may add a node before its
/// host is ready. The cluster does not fence a new node that it has never reached.
Status prepare_host(const Invocation& invocation, const RemoteNode& node) {
  if (!may_change_hosts(invocation)) {
    print_warning(
        formatted("the host of node {0} is not set up by this command. When the cluster has this "
                  "configuration, run as root: mainstay cluster authkey remote {0}",
                  node.name));
    return Done{};
  }
  if (const auto way = way_of(invocation); !way) {
    return way.error();
  }
  const Status shared = share_cluster_secret(invocation);
  Status done = shared ? set_up_remote_host(invocation, node) : shared;
  if (done || (shared && done.error().code == Errc::already_exists)) {
    return done;
  }
  print_warning(done.error().context);
  print_warning(formatted(
      "the host of node {0} is not set up. If the whole cluster restarts before it is, "
      "the node is fenced. Remove the cause, then run: mainstay cluster authkey remote {0}",
      node.name));
  return Done{};
}

/// Validates the change before it touches a host, and starts the daemon before it applies the
/// change.
int add_with_host(const Invocation& invocation, bool is_guest, const ChangeBuilder& build) {
  const auto read = invocation.cib().load();
  const auto change = read ? build(*read) : read.error();
  if (!change) {
    return print_any_error(change.error());
  }
  if (const auto end = look_before(invocation, *read, *change)) {
    return *end;
  }
  cib::Document changed = read->cib;
  const Status applied = changed.apply(change->edits, {}, read->now.utc);
  const auto node =
      applied ? cib_edit::find_remote_node(changed, invocation.args[0], is_guest) : applied.error();
  if (!node) {
    return print_error(node.error());
  }
  if (const Status prepared = prepare_host(invocation, *node); !prepared) {
    return print_error(prepared.error());
  }
  const int code = execute(invocation, *read, build);
  if (code == kDone && !is_guest) {
    if (const auto warning = report::new_node_warning(changed, node->name, read->now)) {
      print_warning(*warning);
    }
  }
  return code;
}

/// As in pcs, the default address is the one that `host auth` was given.
std::string default_address(const Invocation& invocation) {
  return invocation.args.empty() ? "" : management_address(invocation.args[0]);
}

int add_remote_node(const Invocation& invocation) {
  const model::AgentName agent{"ocf", "pacemaker", "remote"};
  const auto info = invocation.agents().describe(agent);
  if (!info) {
    return print_error(info.error());
  }
  return add_with_host(invocation, false, [&](const Snapshot& at) -> Result<CibChange> {
    const auto args =
        cib_edit::remote_node_as_resource(at.cib, invocation.args, default_address(invocation));
    auto arguments = args ? cib_edit::parse_create(*args) : args.error();
    if (!arguments) {
      return args ? usage_error(arguments.error().context) : args.error();
    }
    arguments->no_default_ops = invocation.has("no-default-ops");
    arguments->force = invocation.force;
    return cib_edit::create_resource(at.cib, *arguments, agent, *info);
  });
}

int add_guest_node(const Invocation& invocation) {
  return add_with_host(invocation, true, [&](const Snapshot& at) {
    return cib_edit::add_guest_node(at.cib, invocation.args, default_address(invocation));
  });
}

Status check_drained(const Snapshot& at, const RemoteNode& node) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  const auto found = std::ranges::find(state->nodes, node.name, &model::NodeState::name);
  if (found == state->nodes.end() || found->running.empty()) {
    return Done{};
  }
  return fail(Errc::conflict,
              formatted("cannot remove node {}: {} is still active there, and the node remains in "
                        "standby. See 'mainstay status' for the cause, or use --force to override",
                        node.name, state->resource(found->running.front()).id));
}

/// Moves the node's resources away, then closes a remote node's connection. Returns the state
/// afterwards.
Result<Snapshot> drain_node(const Invocation& invocation, const RemoteNode& node) {
  const CibAccess access = invocation.cib();
  const auto apply_and_settle = [&](const ChangeBuilder& build) -> Result<Snapshot> {
    const auto changed = access.change(build);
    const auto idle = changed ? access.await_idle(wait_timeout(invocation).value_or(kDrainTimeout))
                              : changed.error();
    return idle ? access.load() : idle.error();
  };
  print_notice("Stopping the resources on " + node.name + "...");
  auto drained = apply_and_settle([&](const Snapshot& at) {
    return cib_edit::set_node_attribute(at.cib, {node.name}, "standby", "on");
  });
  if (const Status empty = drained && !invocation.force ? check_drained(*drained, node) : Done{};
      !empty) {
    return empty.error();
  }
  if (!drained || node.is_guest()) {
    return drained;
  }
  return apply_and_settle(
      [&](const Snapshot& at) { return cib_edit::disable_resources(at.cib, {node.resource}); });
}

/// The daemon may stop only after the cluster has closed the connection.
int release_host(const Invocation& invocation, const RemoteNode& node) {
  if (const auto now = invocation.cib().load()) {
    if (const auto warning = report::node_references_warning(now->cib, node.name)) {
      print_warning(*warning);
    }
  }
  if (may_change_hosts(invocation)) {
    const auto idle = invocation.cib().await_idle(wait_timeout(invocation).value_or(kDrainTimeout));
    if (!idle) {
      return print_error(idle.error());
    }
  }
  tear_down_remote_host(invocation, node);
  return kDone;
}

int remove_with_host(const Invocation& invocation, bool is_guest) {
  const auto read = invocation.cib().load();
  const auto node =
      read ? cib_edit::find_remote_node(read->cib, invocation.args[0], is_guest) : read.error();
  if (const auto way = way_of(invocation); !node || !way) {
    return print_error(node ? way.error() : node.error());
  }
  const auto build = [&](const Snapshot& at) {
    // Another client may have removed the node and reused its resource during the drain.
    const auto current = cib_edit::find_remote_node(at.cib, node->name, is_guest);
    return current ? cib_edit::remove_remote_node(at.cib, *current) : current.error();
  };
  const bool is_live = !invocation.cib().is_file();
  const Status safe = is_live && !invocation.force
                          ? cib_edit::check_node_removal(read->cib, node->name, read->now)
                          : Done{};
  const auto change = safe ? build(*read) : safe.error();
  if (const auto end =
          change ? look_before(invocation, *read, *change) : print_error(change.error())) {
    return *end;
  }
  const auto drained = is_live && !invocation.has("no-stop") ? drain_node(invocation, *node) : read;
  const int code = drained ? execute(without_conditions(invocation), *drained, build)
                           : print_error(drained.error());
  return code == kDone ? release_host(invocation, *node) : code;
}

int remove_remote_node(const Invocation& invocation) {
  return invocation.args.size() == 1
             ? remove_with_host(invocation, false)
             : print_usage_error(
                   "'cluster node remove-remote' requires the name or address of a remote node");
}

int remove_guest_node(const Invocation& invocation) {
  return invocation.args.size() == 1 ? remove_with_host(invocation, true)
                                     : print_usage_error(
                                           "'cluster node remove-guest' requires the name, address "
                                           "or resource ID of a guest node");
}

constexpr std::array kAddRemoteOptions = {kSkipOffline, kNoDefaultOps, kVia, kUnusedConf};
constexpr std::array kRemoveRemoteOptions = {kSkipOffline, kNoStop, kVia, kUnusedConf, kFuture};
constexpr std::array kGuestOptions = {kSkipOffline, kVia, kUnusedConf};

constexpr auto kRemoteNodeCommands = command_table({
    {.names = "add-remote",
     .text = "Add a remote node: a host that runs resources without corosync\n"
             "The host must have the package mainstay-remote. The command installs the node's key "
             "there and starts mainstay-remoted. If it cannot, it adds the node with a warning. "
             "--force replaces a key that the host already has.",
     .args = "NODE [ADDRESS] [NAME=VALUE]… [op OPERATION NAME=VALUE…]… [meta NAME=VALUE…]",
     .example = "mainstay cluster node add-remote node3 192.0.2.3",
     .run = with_dry_run(add_remote_node),
     .options = kAddRemoteOptions,
     .can_wait = true},
    {.names = "remove-remote,delete-remote",
     .text = "Remove a remote node and its connection resource\n"
             "The command moves the node's resources away, then stops mainstay-remoted and deletes "
             "the key on the host.",
     .args = "NODE|ADDRESS",
     .example = "mainstay cluster node remove-remote node3",
     .run = remote_with_dry_run(remove_remote_node),
     .options = kRemoveRemoteOptions,
     .can_wait = true},
    {.names = "add-guest",
     .text = "Make the virtual machine of a resource a guest node\n"
             "The machine must be running and have the package mainstay-remote. The command "
             "installs the node's key there and starts mainstay-remoted. If it cannot, it adds the "
             "node with a warning.",
     .args =
         "NODE RESOURCE [remote-addr=ADDRESS] [remote-port=PORT] [remote-connect-timeout=DURATION]",
     .example = "mainstay cluster node add-guest node3 vm1 remote-addr=192.0.2.13",
     .run = remote_with_dry_run(add_guest_node),
     .options = kGuestOptions,
     .can_wait = true},
    {.names = "remove-guest,delete-guest",
     .text = "Remove a guest node and keep its resource\n"
             "The command moves the node's resources away, then stops mainstay-remoted and deletes "
             "the key in the machine.",
     .args = "NODE|ADDRESS|RESOURCE",
     .example = "mainstay cluster node remove-guest node3",
     .run = remote_with_dry_run(remove_guest_node),
     .options = kGuestOptions,
     .can_wait = true},
});

}  // namespace

int distribute_remote_keys(const Invocation& invocation, const Strings& nodes) {
  if (!may_change_hosts(invocation)) {
    return print_error(
        fail(Errc::permission_denied,
             "'cluster authkey remote' changes files on the nodes. Run it as root and without -f"));
  }
  const auto read = nodes.empty() ? Snapshot{.cib = {}} : invocation.cib().load();
  if (!read) {
    return print_error(read.error());
  }
  const Strings known = cib_edit::remote_node_names(read->cib);
  for (const std::string& name : nodes) {
    if (std::ranges::count(known, name) == 0) {
      return print_error(fail(Errc::not_found, "remote node '" + name + "' does not exist"));
    }
  }
  if (const Status shared = share_cluster_secret(invocation, invocation.force && nodes.empty());
      !shared) {
    return print_error(shared.error());
  }
  int code = kDone;
  for (const std::string& name : nodes) {
    const Status done =
        set_up_remote_host(invocation, cib_edit::remote_node_named(read->cib, name));
    if (!done && done.error().code == Errc::unavailable && invocation.has("skip-offline")) {
      print_warning(done.error().context + ". Skipping this node (--skip-offline)");
    } else if (!done) {
      code = print_error(done.error());
    }
  }
  return code;
}

CommandList remote_node_commands() {
  return kRemoteNodeCommands;
}

}  // namespace mainstay::cli

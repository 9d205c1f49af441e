// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster start`, `stop`, `enable`, `disable`, `destroy`.
#include <unistd.h>

#include <algorithm>
#include <ranges>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/saved_state.h"
#include "core/base/text.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/client/invocation.h"
#include "core/client/planned.h"
#include "core/commands/groups.h"
#include "core/forecast/replicas.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/confirmation.h"
#include "core/hosts/recorded_procedure.h"
#include "core/hosts/remote_hosts.h"
#include "core/procedures/preflight.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

/// Every node of the cluster. Without a nodelist, corosync finds its nodes by multicast, and only a
/// running cluster can list them.
Result<Strings> all_hosts(const Invocation& invocation) {
  const auto conf = configured_cluster();
  if (!conf) {
    return conf.error();
  }
  if (!conf->nodes.empty()) {
    return names_of(*conf);
  }
  const auto snapshot = CibAccess(invocation.socket, "").load();
  Strings members = snapshot ? cib_edit::cluster_node_names(snapshot->cib) : Strings();
  if (members.empty()) {
    return fail(Errc::not_found, std::string("No nodes found in ") + RebootState::kCorosyncConf +
                                     ", and mainstayd is not running on this node, so the "
                                     "cluster's nodes cannot be determined. Name the nodes instead "
                                     "of using --all, or add a nodelist to corosync.conf");
  }
  return members;
}

/// The nodes named, all of the cluster with --all, else this host.
Result<Strings> hosts_of(const Invocation& invocation) {
  if (!invocation.has("all")) {
    return invocation.args.empty() ? Strings{host_name()} : invocation.args;
  }
  if (!invocation.args.empty()) {
    return fail(Errc::invalid_input, "Cannot specify both --all and a list of nodes");
  }
  return all_hosts(invocation);
}

bool is_here_alone(const Strings& nodes) {
  return nodes.size() == 1 && is_this_host(nodes[0]);
}

/// Runs the procedure from `make` on them, unless `may_proceed` refuses.
int on_hosts(const Invocation& invocation, Procedure (*make)(const Strings&),
             bool (*may_proceed)(const Invocation&, const Strings&) = nullptr) {
  const auto nodes = hosts_of(invocation);
  const auto way = way_of(invocation);
  if (!nodes || !way) {
    return print_error(nodes ? way.error() : nodes.error());
  }
  if (may_proceed != nullptr && !may_proceed(invocation, *nodes)) {
    return kFailed;
  }
  return execute(make(*nodes), *way);
}

int start(const Invocation& invocation) {
  const auto nodes = hosts_of(invocation);
  if (nodes && is_here_alone(*nodes) && ::access(RebootState::kCorosyncConf, F_OK) != 0) {
    return execute(start_alone(nodes->front()));
  }
  const auto way = nodes ? way_of(invocation) : nodes.error();
  if (!way) {
    return print_error(way.error());
  }
  Procedure steps = start_cluster(*nodes);
  if (const auto limit = wait_timeout(invocation)) {
    steps.push_back(await_start(*nodes, *limit));
  }
  const int code = execute(steps, *way);
  if (code == kDone && invocation.has("all")) {
    warn_of_missing_members(*nodes, *way);
  }
  return code;
}

/// A daemon that cannot join forms a cluster of its own when the last member has left.
Status check_old_daemons(const Invocation& invocation, const Strings& nodes) {
  const auto at = CibAccess(invocation.socket, "").load_now();
  if (!at || !at->cluster) {
    return Done{};
  }
  const auto is_stopped = [&](const std::string& node) {
    return std::ranges::contains(nodes, node) ||
           (node == at->cluster->self.name && std::ranges::any_of(nodes, is_this_host));
  };
  Strings remaining = at->cluster->too_old;
  std::erase_if(remaining, is_stopped);
  if (remaining.empty() ||
      !std::ranges::all_of(at->cluster->view.members, is_stopped, &model::Member::name)) {
    return Done{};
  }
  return fail(Errc::conflict,
              formatted("cannot stop the last member while a release that is too old runs on {0}: "
                        "it would fence the stopped nodes and use an outdated configuration. "
                        "Upgrade {0} first, or run 'mainstay cluster stop --all'",
                        join(remaining, ", ")));
}

/// --force accepts no loss here, so a replica that its record bars stays unpromoted.
Status check_replicas(const Invocation& invocation, Strings nodes) {
  const auto at = CibAccess(invocation.socket, "").load_now();
  if (!at || !at->cluster) {
    return Done{};
  }
  std::ranges::replace_if(nodes, is_this_host, at->cluster->self.name);
  for (const std::string& loss : forecast::switchover_losses({}, *at, {.stopped = nodes})) {
    print_warning(loss);
  }
  const forecast::BrokenReplicas needed = forecast::needed_without(nodes, *at);
  if (needed.empty()) {
    return Done{};
  }
  const std::string harm =
      std::ranges::all_of(needed, &forecast::BrokenReplica::is_barred)
          ? formatted("the stop leaves no primary, because {} must not be promoted",
                      forecast::replicas_text(needed))
          : forecast::promotion_risk_text(needed);
  if (invocation.force) {
    print_warning(harm);
    return Done{};
  }
  return fail(Errc::conflict,
              formatted("nothing was stopped: {}. Repair the replication, or use --force", harm));
}

/// The nodes do not begin their shutdowns at the same moment. If all of them stop, the cluster
/// could promote a replica in between. Returns the nodes whose standby it has set; their shutdowns
/// end it.
Strings prevent_switchovers(const CibAccess& access, const Strings& stopped, Way way) {
  const auto at = stopped.size() > 1 ? access.load_now() : Error{};
  const auto state = at ? scheduler::read_cluster_state(at->cib.root(), at->now) : at.error();
  if (!state || std::ranges::none_of(state->resources, &model::Resource::promotable)) {
    return {};
  }
  std::vector<model::NodeState> nodes = state->nodes;
  std::erase_if(nodes, [](const model::NodeState& node) {
    return node.type != model::NodeType::member || !node.online || node.standby;
  });
  std::ranges::stable_partition(nodes, [&](const model::NodeState& node) {
    return std::ranges::none_of(node.running, [&](int each) {
      return state->resource(each).role == model::Role::promoted;
    });
  });
  Strings names =
      nodes | std::views::transform(&model::NodeState::name) | std::ranges::to<Strings>();
  const auto is_stopped = [&](const std::string& name) {
    return std::ranges::contains(stopped, name);
  };
  const auto has_failed = [](const RemoteOutcome& outcome) { return outcome.error.has_value(); };
  // A node that does not receive the order would stay in standby.
  if (!std::ranges::all_of(names, is_stopped) ||
      std::ranges::any_of(do_everywhere(names, NodeCommand{"boot-id"}, {}, way), has_failed)) {
    return {};
  }
  std::erase_if(names, [&](const std::string& name) {
    return !access.set_attribute(name, {.name = "standby", .value = "on"});
  });
  return names;
}

int stop(const Invocation& invocation) {
  const auto nodes = hosts_of(invocation);
  if (!nodes) {
    return print_error(nodes.error());
  }
  if (const auto end = look_before(invocation, {.stopped = *nodes})) {
    if (const auto loss = quorum_loss(*nodes); loss && is_only_planned(invocation)) {
      print_warning(*loss);
    }
    return *end;
  }
  if (const Status safe = invocation.force ? Done{} : check_old_daemons(invocation, *nodes);
      !safe) {
    return print_error(safe.error());
  }
  if (const Status safe = check_replicas(invocation, *nodes); !safe) {
    return print_error(safe.error());
  }
  const auto way = way_of(invocation);
  if (!way) {
    return print_error(way.error());
  }
  if (!confirm_quorum_loss(invocation, *nodes)) {
    return kFailed;
  }
  const CibAccess access(invocation.socket, "");
  const Strings held = prevent_switchovers(access, *nodes, *way);
  const int code = execute(stop_cluster(*nodes), *way);
  for (const std::string& node : code == kDone ? Strings() : held) {
    static_cast<void>(access.set_attribute(node, {.name = "standby", .value = std::nullopt}));
  }
  return code;
}

int enable_at_boot(const Invocation& invocation) {
  return on_hosts(invocation, enable_cluster);
}

int disable_at_boot(const Invocation& invocation) {
  return on_hosts(invocation, disable_cluster);
}

bool confirm_destruction(const Invocation& invocation, const Strings& nodes) {
  Invocation asked = invocation;
  // pcs does not prompt, and the Ansible role relies on that.
  asked.force = asked.force || (invocation.is_pcs && ::isatty(STDIN_FILENO) == 0);
  return confirm(asked, "this stops the cluster on " + quoted_list(nodes) +
                            " and permanently removes its configuration there");
}

/// No procedure can be continued afterwards.
Procedure destroy_with_record(const Strings& nodes) {
  Procedure procedure = destroy_cluster(nodes);
  procedure.push_back(end_of_procedure(nodes));
  return procedure;
}

int destroy(const Invocation& invocation) {
  const auto before = invocation.has("all") ? CibAccess(invocation.socket, "").load_now() : Error{};
  const int code = on_hosts(invocation, destroy_with_record, confirm_destruction);
  if (code == kDone && before) {
    // Guests have stopped with the cluster. A key that remains on a host is useless without the
    // secret.
    for (const std::string& name : cib_edit::remote_node_names(before->cib)) {
      if (const auto node = cib_edit::remote_node_named(before->cib, name); !node.is_guest()) {
        tear_down_remote_host(invocation, node);
      }
    }
  }
  return code;
}

int kill_daemons(const Invocation& /*invocation*/) {
  const Strings units = {"mainstayd", "corosync"};
  // The other processes of mainstayd.service include the daemons that scripts have started.
  const Strings kill = {"kill", "--kill-who=main", "--signal=KILL"};
  for (const Strings& verb : {kill, Strings{"stop"}}) {
    Strings argv = {"systemctl"};
    argv.insert(argv.end(), verb.begin(), verb.end());
    argv.insert(argv.end(), units.begin(), units.end());
    if (const auto ended = run_attached(argv); !ended) {
      return print_error(ended.error());
    }
  }
  return kDone;
}

constexpr auto kAllHosts = std::to_array<OptionSpec>(
    {{"--all", "Apply to all nodes of the cluster", OptionSpec::Kind::flag}, kVia});

constexpr auto kStopOptions = std::to_array<OptionSpec>({kAllHosts[0], kVia, kYes});

constexpr auto kClusterServiceCommands = command_table({
    with_heading("Start and stop",
                 {.names = "start",
                  .text = "Start the cluster on nodes\n"
                          "Without NODE or --all, the command applies to the local node. If the "
                          "local node has no corosync.conf, mainstayd starts standalone. With "
                          "--all, the command warns if the nodes cannot reach each other.",
                  .args = "[NODE]…",
                  .example = "mainstay cluster start --all\n"
                             "mainstay cluster start node2",
                  .run = start,
                  .options = kAllHosts,
                  .can_wait = true}),
    {"stop",
     "Stop the cluster on nodes\n"
     "Without NODE or --all, the command applies to the local node. On a terminal, the command "
     "prompts for confirmation if the remaining nodes would lose quorum.",
     "[NODE]…",
     "mainstay cluster stop node2\n"
     "mainstay cluster stop --all",
     with_dry_run(stop), kStopOptions, /*can_wait=*/true},
    {"enable",
     "Start the cluster at boot\n"
     "Without NODE or --all, the command applies to the local node.",
     "[NODE]…", "mainstay cluster enable --all", enable_at_boot, kAllHosts},
    {"disable",
     "Do not start the cluster at boot\n"
     "Without NODE or --all, the command applies to the local node.",
     "[NODE]…", "mainstay cluster disable node2", disable_at_boot, kAllHosts},
    {"destroy",
     "Stop the cluster on nodes and permanently remove its configuration\n"
     "The command removes the CIB, corosync.conf and the keys. With --all, it also stops "
     "mainstay-remoted on the remote nodes of a running cluster. Without NODE or --all, the "
     "command applies to the local node.",
     "[NODE]…", "mainstay cluster destroy --all", destroy, kStopOptions},
    {"kill",
     "Kill mainstayd and corosync on the local node immediately\n"
     "Resources are not stopped. If fencing is enabled, the other nodes may fence this node. For a "
     "graceful shutdown, use 'cluster stop'.",
     "", "mainstay cluster kill", kill_daemons},
});

}  // namespace

CommandList cluster_service_commands() {
  return kClusterServiceCommands;
}

}  // namespace mainstay::cli

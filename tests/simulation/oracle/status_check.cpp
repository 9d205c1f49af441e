// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/status_check.h"

#include <algorithm>
#include <set>

#include "core/report/status/status_view.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/oracle/scope.h"
#include "tests/simulation/world/cib_command.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// A resource is active on the node. Without a resource, the node is online.
struct Fact {
  std::string node;
  std::string resource = {};
  bool is_promoted = false;
  auto operator<=>(const Fact&) const = default;

  std::string text() const {
    return resource.empty()
               ? node + " online"
               : formatted("{} {} on {}", resource, is_promoted ? "promoted" : "started", node);
  }
};
using Facts = std::set<Fact>;

Facts true_facts(World& world, NodeSet members) {
  // A node whose shutdown is blocked is still online.
  for (const Node& node : world.nodes) {
    if (node.controller() != nullptr && !node.is_alone() && world.corosync.is_quorate(node.id)) {
      members.insert(node.id);
    }
  }
  Facts facts;
  for (const NodeId id : world.with_remotes(members)) {
    const Node& node = world.node(id);
    facts.insert({node.name});
    for (const auto& [resource, service] : node.services) {
      facts.insert({node.name, primitive_of(resource), service.promoted});
    }
  }
  return facts;
}

struct Display {
  Facts facts;
  Names unclean;  ///< Nodes.
  Names failed;   ///< Resources.
};

Display display_of(const model::ClusterState& state) {
  Display display;
  for (const model::NodeState& node : state.nodes) {
    if (node.online && !node.pending && !node.absent) {
      display.facts.insert({node.name});
    }
    if (node.unclean) {
      display.unclean.insert(node.name);
    }
  }
  for (const model::Resource& resource : state.resources) {
    if (resource.variant != model::Variant::primitive || resource.agent.standard == "stonith" ||
        resource.is_remote) {
      continue;
    }
    if (resource.failed) {
      display.failed.insert(primitive_of(resource.base));
    }
    for (const int index : resource.running_on) {
      display.facts.insert({state.nodes.at(static_cast<std::size_t>(index)).name,
                            primitive_of(resource.base), resource.role == model::Role::promoted});
    }
  }
  return display;
}

std::string disagreement(World& world, const NodeSet& members, const cib_edit::Snapshot& first) {
  const std::string text = first.cib.compact_text();
  for (const NodeId id : members) {
    const controller::Controller& controller = *world.node(id).controller();
    const controller::ClusterInfo info = controller.info();
    if (!info.view.quorate) {
      return node_name(id) + " shows no quorum";
    }
    if (info.dc != first.cluster->dc || controller.cib().compact_text() != text) {
      return formatted("{} and {} have different states", node_name(*members.begin()),
                       node_name(id));
    }
  }
  return {};
}

/// Where the cluster does not monitor, it shows the last state that it knows.
class Exceptions {
 public:
  Exceptions(World& world, const Configuration& configuration, const Partition& partition,
             const Display& display)
      : world_(world), configuration_(configuration), partition_(partition), display_(display) {}

  Exception to(const Fact& fact, bool is_true) const {
    const NodeId id = node_id(fact.node);
    const Exception of_node = id >= kGuestNode && world_.exists(id) ? to_remote(fact, is_true) : "";
    // As in Pacemaker, no node is fenced while no resource is managed.
    const bool manages_nothing = std::ranges::none_of(
        configuration_.primitives,
        [this](const auto& each) { return configuration_.manages(each.first); });
    // Only a recovery ends these two states, which the status marks as uncertain.
    const bool may_stay_unclean =
        (!partition_.obstacle.empty() || manages_nothing) && display_.unclean.contains(fact.node);
    return first_of({{!of_node.empty(), of_node},
                     {may_stay_unclean, "the node is shown as unclean, and cannot recover"},
                     {true, fact.resource.empty() ? "" : to_resource(fact)}});
  }

 private:
  /// A remote node is in maintenance together with the node that runs its connection or container.
  bool may_be_in_maintenance(NodeId id) const {
    if (id < kGuestNode) {
      return configuration_.node_has(id, "maintenance");
    }
    return !configuration_.manages(provider_of(id)) ||
           std::ranges::any_of(configuration_.nodes, [this](const auto& node) {
             return configuration_.node_has(node.first, "maintenance");
           });
  }

  bool is_hindered(const std::string& resource) const {
    return !partition_.obstacle.empty() ||
           (!partition_.is_repaired && !world_.failures.holding(resource).empty());
  }

  Exception to_resource(const Fact& fact) const {
    const std::string& id = fact.resource;
    // Maintenance on either end of a live migration leaves it unfinished. As in Pacemaker, it also
    // prevents the recovery from a failed probe on another node.
    const bool spans_nodes = concerns(world_, owners_of(world_, {"allow-migrate=true"}), id) ||
                             display_.failed.contains(id);
    const auto holds_it = [&](const Fact& each) {
      return spans_nodes && each.resource == id && may_be_in_maintenance(node_id(each.node));
    };
    const bool is_unmanaged = !configuration_.manages(id) ||
                              may_be_in_maintenance(node_id(fact.node)) ||
                              std::ranges::any_of(display_.facts, holds_it);
    const bool is_blocked =
        !world_.node(*partition_.members.begin()).controller()->info().blocked.empty();
    // As in Pacemaker, an instance is not monitored while a change of its role is blocked.
    const bool may_be_unmonitored = world_.so_far.sets("service-crash") &&
                                    world_.plans.last() != nullptr &&
                                    (world_.plans.last()->has_blocked || is_blocked);
    const Exception frozen = configuration_.primitives.contains(id)
                                 ? freeze_of(world_, configuration_, partition_.members, id)
                                 : Exception();
    // As in Pacemaker, both ends of an abandoned live migration are shown until their stops.
    const bool awaits_stops = spans_nodes && frozen == kBlockedStop;
    return first_of({{is_unmanaged, "the resource is unmanaged"},
                     {world_.releases.is_released(node_id(fact.node), id),
                      "a refresh has released the resource"},
                     {awaits_stops, kBlockedStop},
                     {may_be_unmonitored, "a service has crashed, and an action is blocked"},
                     {!partition_.is_repaired && world_.failures.may_be_overlooked(id),
                      "an option hides failures"},
                     {(is_hindered(id) || !frozen.empty()) && display_.failed.contains(id),
                      "the resource is shown as failed, and cannot recover"}});
  }

  Exception to_remote(const Fact& fact, bool is_true) const {
    const Node& remote = world_.node(node_id(fact.node));
    const bool tolerates_loss = !remote.daemon && (world_.so_far.sets("on-fail=block") ||
                                                   world_.so_far.sets("on-fail=ignore"));
    // Without fencing, or without startup fencing, the cluster assumes that the node runs nothing.
    // The connection of a guest may wait for another node's fencing.
    const bool is_unconnected =
        is_true && !display_.facts.contains({fact.node}) &&
        (fact.resource.empty() || !has_fencing(world_.scenario) ||
         (remote.id < kFirstRemoteNode && !partition_.obstacle.empty()) ||
         world_.so_far.sets("startup-fencing=false")) &&
        (is_hindered(remote.name) ||
         may_stay_offline(world_, configuration_, partition_.members, remote.id));
    // A survivor of fabric fencing is connected, and is unfenced only when a resource requires it.
    const bool has_survived =
        remote.daemon && remote.cut_off_since_boot &&
        (fact.resource.empty() ||
         world_.nodes_with(fact.resource, fact.is_promoted ? "Promoted" : "Unpromoted")
             .contains(remote.id));
    return first_of(
        {{may_be_in_maintenance(remote.id), "a remote node may be in maintenance"},
         {tolerates_loss, "a remote node is down, with on-fail=block or on-fail=ignore"},
         {is_unconnected, "the connection of a remote node may not run"},
         {has_survived, "fabric fencing has cut off a remote node"}});
  }

  World& world_;
  const Configuration& configuration_;
  const Partition& partition_;
  const Display& display_;
};

}  // namespace

Checks check_status(World& world, const Configuration& configuration, const Partition& partition) {
  const cib_edit::Snapshot snapshot = read_snapshot(world.node(*partition.members.begin()));
  // The status states that the node has not joined, and shows nothing else.
  if (!partition.obstacle.empty() && !snapshot.cluster->synced) {
    return {{.promise = "status", .exception = "the node cannot join"}};
  }
  Checks checks{{"status", {}, disagreement(world, partition.members, snapshot)}};
  if (checks[0].fails()) {
    return checks;
  }
  const auto view = report::make_status_view(snapshot.cib, *snapshot.cluster, snapshot.now);
  if (!view) {
    return {{"status", {}, view.error().context}};
  }
  const Display display = display_of(view->state);
  const Facts real = true_facts(world, partition.members);
  const Exceptions exceptions(world, configuration, partition, display);
  const auto add = [&](const Fact& fact, const char* defect) {
    const bool is_of_remote = fact.resource.empty() && node_id(fact.node) >= kGuestNode;
    checks.push_back({"status", is_of_remote ? provider_of(node_id(fact.node)) : fact.resource,
                      defect == nullptr ? "" : defect + fact.text(),
                      exceptions.to(fact, real.contains(fact))});
  };
  for (const Fact& fact : display.facts) {
    add(fact, real.contains(fact) ? nullptr : "status wrongly shows ");
  }
  for (const Fact& fact : real) {
    if (!display.facts.contains(fact)) {
      add(fact, "status does not show ");
    }
  }
  return checks;
}

}  // namespace mainstay::simulation

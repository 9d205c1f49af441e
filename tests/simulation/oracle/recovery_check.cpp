// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/recovery_check.h"

#include <algorithm>
#include <cstdint>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

class Requirements {
 public:
  Requirements(World& world, const Configuration& configuration, const NodeSet& members)
      : world_(world),
        configuration_(configuration),
        members_(members),
        online_(world.with_remotes(members)) {}

  void check(const std::string& id, Checks& checks) const {
    const Primitive& resource = configuration_.primitives.at(id);
    if (!may_run(id)) {
      return;
    }
    const Exception frozen = freeze_of(id);
    const auto add = [&](const char* role, const NodeSet& nodes, std::size_t most) {
      const bool is_right = !nodes.empty() && nodes.size() <= most;
      const bool is_abandoned = nodes.size() > most && may_be_abandoned(nodes);
      checks.push_back({"recovery", id,
                        is_right ? "" : formatted("{} is {} on {}", id, role, list_of(nodes)),
                        is_abandoned ? "a remote node is lost without fencing" : frozen});
    };
    add("active", holders(id, ""), resource.is_cloned ? SIZE_MAX : 1);
    if (id == kPromotable && may_be_promoted(id)) {
      add("promoted", holders(id, "Promoted"), world_.so_far.largest("promoted-max", 1));
    }
  }

  bool must_run(const std::string& id) const { return may_run(id) && freeze_of(id).empty(); }

  /// An unmanaged resource stays as it is, and can hold the related resources in place.
  Exception freeze_of(const std::string& id) const {
    const auto may_hold_locks = [this](const Node* node) {
      if (!online_.contains(node->id)) {
        return world_.administrator.has_stopped(node->id) || was_disabled(node->id);
      }
      return was_disabled(node->id) && !may_run(provider_of(node->id));
    };
    const bool is_locked = world_.so_far.sets("shutdown-lock=true") &&
                           std::ranges::any_of(world_.machines, may_hold_locks);
    // As in Pacemaker, a lock lasts until the resource starts on that node, or until a refresh.
    const auto keeps_lock = [&](NodeId node) {
      return (world_.so_far.sets("stop") || was_disabled(node)) &&
             (is_excluded(configuration_.primitives.at(id), node) ||
              narrowed(id, "start", {node}).empty());
    };
    const bool may_stay_locked =
        world_.so_far.sets("shutdown-lock=true") && std::ranges::any_of(online_, keeps_lock);
    // A remote or guest node is in maintenance together with the node that runs its connection or
    // its container.
    const bool may_freeze_remotes = std::ranges::any_of(
        configuration_.nodes,
        [this](const auto& node) { return configuration_.node_has(node.first, "maintenance"); });
    const auto holds_resources = [&](NodeId node) {
      return configuration_.node_has(node, "maintenance") ||
             (node >= kGuestNode &&
              (may_freeze_remotes || !configuration_.manages(provider_of(node))));
    };
    Names needed{id};
    if (id == provider_of(kReplicaNode)) {
      needed.insert(container_of(kReplicaNode));
    }
    const Names related = configuration_.related_to(needed);
    const auto is_unmanaged = [&](const std::string& each) {
      return !configuration_.manages(each) ||
             std::ranges::any_of(world_.actions.unstopped(each), holds_resources) ||
             std::ranges::any_of(world_.failures.unanswered_starts(each), holds_resources);
    };
    return first_of(
        {{std::ranges::any_of(related, is_unmanaged), "a related resource is unmanaged"},
         {std::ranges::any_of(related, [this](const auto& each) { return awaits_stops(each); }),
          kBlockedStop},
         {is_locked || may_stay_locked, "a node may hold a shutdown lock"},
         {awaits_unseen_node(), "an unseen node is in maintenance"}});
  }

 private:
  /// That is a shutdown of a remote or guest node.
  bool was_disabled(NodeId node) const {
    return node >= kGuestNode &&
           std::ranges::count(world_.so_far.steps, Args{"resource", "disable", provider_of(node)},
                              &Step::args) > 0;
  }

  bool may_run(const std::string& id) const {
    const Primitive& resource = configuration_.primitives.at(id);
    const bool has_no_instance = resource.has("clone-max=0") || resource.has("clone-node-max=0");
    return !resource.has("target-role=Stopped") && !(resource.is_cloned && has_no_instance) &&
           !configuration_.properties.contains("stop-all-resources=true") &&
           !narrowed(id, "start", allowed_nodes(resource)).empty();
  }

  NodeSet holders(const std::string& id, const std::string& role) const {
    NodeSet nodes = world_.nodes_with(id, role);
    std::erase_if(nodes, [this](NodeId node) {
      return !online_.contains(node) || !world_.node(node).reaches_data();
    });
    return nodes;
  }

  /// Without fencing, a lost remote node keeps its resources until it is connected again.
  bool may_be_abandoned(const NodeSet& nodes) const {
    return !has_fencing(world_.scenario) && std::ranges::any_of(nodes, [this](NodeId node) {
      return node >= kFirstRemoteNode && may_stay_offline(world_, configuration_, members_, node);
    });
  }

  bool may_be_promoted(const std::string& id) const {
    const Primitive& resource = configuration_.primitives.at(id);
    NodeSet nodes = holders(id, "");
    std::erase_if(nodes, [&](NodeId node) {
      return resource.unpromotable.contains(node) || !world_.node(node).has_promotion_score;
    });
    return !resource.has("target-role=Unpromoted") && !resource.has("promoted-max=0") &&
           !resource.has("promoted-node-max=0") && !narrowed(id, "promote", nodes).empty();
  }

  /// A node in maintenance is not fenced. If only its corosync runs when the cluster starts, it may
  /// run any resource, and the starts wait for its probes. So may its guest after a restart of all
  /// daemons, if a failed migration of the container prevents the connection.
  bool awaits_unseen_node() const {
    const auto is_unseen = [this](NodeId id) {
      const bool has_guest = world_.nodes_with(provider_of(kGuestNode), "").contains(id) &&
                             !world_.actions.migration_targets().empty();
      return configuration_.node_has(id, "maintenance") &&
             (members_.contains(id) ? has_guest
                                    : world_.so_far.sets("stop") && world_.corosync.is_running(id));
    };
    return world_.has_started_again && std::ranges::any_of(world_.corosync.nodelist(), is_unseen);
  }

  /// As in Pacemaker, clone-min also applies to an ordering after the clone's stop, which then
  /// blocks.
  bool awaits_stops(const std::string& id) const {
    return std::ranges::any_of(configuration_.orderings, [&](const Ordering& ordering) {
      return ordering.first == id &&
             (ordering.first_action == "stop" || ordering.first_action == "demote") &&
             configuration_.primitives.at(id).fewest_instances() > 0;
    });
  }

  /// Remote nodes are left out, because their availability depends on further resources.
  NodeSet allowed_nodes(const Primitive& resource) const {
    NodeSet nodes = members_;
    std::erase_if(nodes, [&](NodeId node) { return is_excluded(resource, node); });
    return nodes;
  }

  bool is_excluded(const Primitive& resource, NodeId node) const {
    const bool is_opt_in = configuration_.properties.contains("symmetric-cluster=false");
    return configuration_.node_has(node, "standby") ||
           configuration_.node_has(node, "maintenance") ||
           world_.administrator.has_set_standby(node) || is_unhealthy(node) ||
           resource.banned.contains(node) || (is_opt_in && node > node_count(world_.scenario)) ||
           (!resource.exclusive.empty() && !resource.exclusive.contains(node)) ||
           (resource.needs_ping && !holders(kPing, "").contains(node));
  }

  bool is_unhealthy(NodeId node) const {
    const auto has_any = [](const Names& pairs, const char* prefix) {
      return std::ranges::any_of(pairs, [&](const auto& each) { return each.starts_with(prefix); });
    };
    return has_any(configuration_.properties, "node-health-strategy") &&
           (has_any(configuration_.properties, "node-health-base=-") ||
            (configuration_.nodes.contains(node) &&
             has_any(configuration_.nodes.at(node), "#health")));
  }

  /// Removes the nodes on which the present places of other resources forbid the task.
  NodeSet narrowed(const std::string& id, const std::string& task, NodeSet nodes) const {
    for (const Ordering& ordering : configuration_.orderings) {
      if (ordering.then == id && ordering.then_action == task) {
        std::erase_if(nodes, [&](NodeId node) { return !is_met(ordering, node); });
      }
    }
    for (const Colocation& colocation : configuration_.colocations) {
      if (binds(colocation, id, task)) {
        const NodeSet primaries = holders(colocation.primary, colocation.primary_role);
        std::erase_if(
            nodes, [&](NodeId node) { return primaries.contains(node) == colocation.separates(); });
      }
    }
    return nodes;
  }

  /// With clone-min, an ordering of any kind is mandatory.
  bool is_met(const Ordering& ordering, NodeId node) const {
    const Primitive& first = configuration_.primitives.at(ordering.first);
    const NodeSet ready =
        holders(ordering.first, ordering.first_action == "promote" ? "Promoted" : "");
    if (first.fewest_instances() > 0) {
      return ready.size() >= first.fewest_instances();
    }
    return ordering.kind != Ordering::Kind::mandatory ||
           (ordering.is_local ? ready.contains(node) : !ready.empty());
  }

  bool binds(const Colocation& colocation, const std::string& id, const std::string& task) const {
    if (task == "promote") {
      // A negative score of any size can outweigh the promotion score.
      return colocation.dependent == id && colocation.dependent_role == "Promoted" &&
             (colocation.is_mandatory() || colocation.separates());
    }
    // The colocations of a member apply to its whole group, and interleaved ones to every role.
    const Primitive& dependent = configuration_.primitives.at(colocation.dependent);
    const Args group = configuration_.primitives_in("G");
    const auto is_member = [&group](const auto& each) {
      return std::ranges::count(group, each) > 0;
    };
    return colocation.is_mandatory() &&
           (colocation.dependent == id ||
            (is_member(id) && is_member(colocation.dependent) && !is_member(colocation.primary))) &&
           (colocation.dependent_role.empty() || dependent.has("interleave=true"));
  }

  World& world_;
  const Configuration& configuration_;
  const NodeSet& members_;
  const NodeSet online_;
};

}  // namespace

Checks check_resources(World& world, const Configuration& configuration, const NodeSet& members) {
  const Requirements requirements(world, configuration, members);
  Checks checks;
  for (const auto& [id, resource] : configuration.primitives) {
    if (resource.is_service) {
      requirements.check(id, checks);
    }
  }
  return checks;
}

Exception freeze_of(World& world, const Configuration& configuration, const NodeSet& members,
                    const std::string& resource) {
  return Requirements(world, configuration, members).freeze_of(resource);
}

bool may_stay_offline(World& world, const Configuration& configuration, const NodeSet& members,
                      NodeId remote) {
  const std::string id = provider_of(remote);
  return !configuration.primitives.contains(id) ||
         !Requirements(world, configuration, members).must_run(id);
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// What each node means for each resource before anything is placed: bans from the history, shutdown
// locks, location constraints, stickiness, failures at migration-threshold, exclusive discovery.
// Pacemaker Explained, "Resource Constraints" and "Failure Response".
#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "core/scheduler/place/assignment.h"
#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::LocationConstraint;
using model::Resource;
using model::Role;
using model::Variant;

/// No value: the node is not concerned.
using Additions = model::NodeMap<std::optional<int>>;

void add_own_scores(Assignment& work, int resource, const Additions& additions,
                    model::ScoreCause cause, const std::string& source) {
  // A node that comes in later starts with what it is worth for everybody.
  const auto starts = additions.combined(work.late_scores, [&](std::optional<int> score, int late) {
    return std::pair(score, !score || cause == model::ScoreCause::location ? 0 : late);
  });
  work.change_weights(resource).update(starts, [](Weight& weight, const auto& addition) {
    if (addition.first) {
      weight = {model::add_scores(weight.allowed ? weight.score : addition.second, *addition.first),
                true};
    }
  });
  for (const auto& [begin, end, score] : additions.runs()) {
    if (work.trace != nullptr && score.value_or(0) != 0) {
      record_reason(work, {.cause = cause,
                           .resource = resource,
                           .node = begin,
                           .score = *score,
                           .source = source,
                           .nodes = end - begin});
    }
  }
}

/// Node -1: all nodes.
void add_to_nodes(Assignment& work, int resource, int node, int score, model::ScoreCause cause,
                  const std::string& source) {
  Additions additions(node, std::nullopt);
  additions.extend(node < 0 ? work.node_count() : node + 1, score);
  additions.extend(work.node_count(), std::nullopt);
  add_own_scores(work, resource, additions, cause, source);
}

Additions additions_of(const Assignment& work, const LocationConstraint& location) {
  Additions additions(work.node_count(), std::nullopt);
  for (const auto& [node, score] : location.nodes) {
    additions.set(node, score);
  }
  return additions;
}

/// A location of a group counts once: for its first member; the others only come to know the node.
void apply_location(Assignment& work, int resource, const LocationConstraint& location,
                    Additions additions) {
  const Resource& r = work.resource(resource);
  if (location.role == Role::unknown || location.role == work.next_role(resource)) {
    add_own_scores(work, resource, additions, model::ScoreCause::location, location.id);
  }
  if (r.variant == Variant::bundle) {
    for (const model::BundleReplica& replica : r.replicas) {
      apply_location(work, replica.container, location, additions);
      if (replica.ip >= 0) {
        apply_location(work, replica.ip, location, additions);
      }
    }
    return;
  }
  for (const int child : r.children) {
    apply_location(work, child, location, additions);
    if (r.variant == Variant::group && r.colocated) {
      additions.update([](std::optional<int>& score) { score = score ? std::optional(0) : score; });
    }
  }
}

/// Pairs of a resource and a node.
using Failures = std::set<std::pair<int, int>>;

/// Where a resource, or one inside it, has failures that are not about to be cleared.
Failures lasting_failures(const Assignment& work) {
  Failures failures;
  for (int node = 0; node < work.node_count(); ++node) {
    for (const auto& [resource, count] : work.node(node).failures) {
      failures.emplace(resource, node);
      failures.emplace(work.resource(resource).container_index, node);
    }
  }
  for (const model::HistoryDemand& demand : work.state.demands) {
    if (demand.kind == model::HistoryDemand::Kind::clear_failcount) {
      failures.erase({demand.resource, demand.node});
    }
  }
  return failures;
}

void apply_stickiness(Assignment& work, int resource) {
  const Resource& r = work.resource(resource);
  if (!work.managed(resource) || r.stickiness < 1 || r.running_on.size() != 1) {
    return;
  }
  const int node = r.running_on.front();
  if (work.state.options.symmetric || work.weights(resource)[node].allowed) {
    add_to_nodes(work, resource, node, r.stickiness, model::ScoreCause::stickiness, r.id);
  }
}

void apply_fail_limits(Assignment& work, int resource, const Failures& failures) {
  const Resource& r = work.resource(resource);
  for (auto each = failures.lower_bound({resource, 0});
       each != failures.end() && each->first == resource; ++each) {
    if (const int node = each->second; reaches_fail_limit(work, resource, node)) {
      add_score(work, r.unique ? resource : top_of(work, resource), node, -kInfinity,
                model::ScoreCause::fail_limit, r.id);
    }
  }
}

/// A resource locked to a node that shuts down cleanly may run nowhere else meanwhile.
void apply_shutdown_lock(Assignment& work, int resource) {
  const int lock = shutdown_lock_of(work.state, resource);
  for (int node = 0; node < work.node_count() && lock >= 0; ++node) {
    if (node != lock) {
      add_score(work, resource, node, -kInfinity, model::ScoreCause::shutdown_lock,
                work.node(lock).name);
    }
  }
}

/// Per resource the nodes where it is looked for exclusively.
using ExclusiveNodes = std::vector<model::NodeSet>;

/// As the scores of a location, this concerns whatever is in what it names.
void note_exclusive(const Assignment& work, int resource, const Additions& nodes,
                    ExclusiveNodes& named) {
  named[at(resource)].extend(work.node_count(), false);
  named[at(resource)].update(
      nodes, [](bool& is_named, std::optional<int> score) { is_named = is_named || score; });
  for (const int child : work.resource(resource).children) {
    note_exclusive(work, child, nodes, named);
  }
}

/// Nodes that an exclusive discovery leaves out are banned.
void apply_exclusive_discovery(Assignment& work, int resource, const ExclusiveNodes& named) {
  if (!work.resource(resource).exclusive_discovery &&
      !work.resource(top_of(work, resource)).exclusive_discovery) {
    return;
  }
  model::NodeSet own = named[at(resource)];
  own.extend(work.node_count(), false);
  work.weights(resource).zip(own, [&](int begin, int end, Weight weight, bool is_named) {
    if (weight.allowed && !is_named) {
      record_reason(work, {.cause = model::ScoreCause::discovery,
                           .resource = resource,
                           .node = begin,
                           .score = -kInfinity,
                           .nodes = end - begin});
    }
  });
  work.change_weights(resource).update(own, ban_unless);
  for (const int child : work.resource(resource).children) {
    apply_exclusive_discovery(work, child, named);
  }
}

void apply_exclusive_discovery(Assignment& work) {
  ExclusiveNodes named(work.state.resources.size());
  for (const LocationConstraint& location : work.state.locations) {
    // For a role it still is exclusive, but to none of the nodes that it names.
    if (location.discovery == "exclusive" && location.resource >= 0 &&
        location.role == Role::unknown) {
      note_exclusive(work, location.resource, additions_of(work, location), named);
    }
  }
  // A member of a group is not asked unless the group is looked for exclusively as well.
  for (const int top : work.state.top_level) {
    apply_exclusive_discovery(work, top, named);
  }
}

struct LocalNodes {
  explicit LocalNodes(const Assignment& work)
      : members(model::NodeSet::generate(
            work.node_count(),
            [&](int node) { return work.node(node).type == model::NodeType::member; })),
        without_connection(work.node_count(), true) {
    for (const Resource& resource : work.state.resources) {
      if (resource.remote_node >= 0) {
        without_connection.set(resource.remote_node, false);
      }
    }
  }

  model::NodeSet members;
  model::NodeSet without_connection;
};

void ban_remote_nodes(Assignment& work, int resource, const LocalNodes& local) {
  // A bundle's connection avoids even nodes whose own connections were removed.
  work.change_weights(resource).update(
      work.resource(resource).container_nested ? local.members : local.without_connection,
      ban_unless);
}

/// Connections and fence devices run on members only, guests too (no nesting), except bundles; what
/// is configured into a remote node's container runs there only. What is not managed may be
/// anywhere.
void avoid_remote_nodes(Assignment& work, int resource, const LocalNodes& local) {
  const Resource& r = work.resource(resource);
  if (!r.managed) {
    return;
  }
  if (r.is_remote || r.agent.standard == "stonith") {
    ban_remote_nodes(work, resource, local);
  }
  if (r.container_index < 0) {
    return;
  }
  if (r.is_remote) {
    if (!r.container_nested) {
      ban_remote_nodes(work, r.container_index, local);
    }
    return;
  }
  const int connection = connection_of_container(work.state, r.container_index);
  for (int node = 0; node < work.node_count() && connection >= 0; ++node) {
    if (work.node(node).remote_resource != connection) {
      add_score(work, resource, node, -kInfinity, model::ScoreCause::location, "container");
    }
  }
}

}  // namespace

int shutdown_lock_of(const model::ClusterState& state, int index) {
  const Resource& r = state.resources[at(index)];
  if (!state.options.shutdown_lock || !may_be_locked(state, index)) {
    return -1;
  }
  if (r.lock_node >= 0) {
    return r.running_on.empty() ? r.lock_node : -1;
  }
  if (r.running_on.size() != 1) {
    return -1;
  }
  const model::NodeState& host = state.nodes[at(r.running_on.front())];
  return host.shutdown && !host.unclean ? r.running_on.front() : -1;
}

bool reaches_fail_limit(const Assignment& work, int resource, int node) {
  const Resource& r = work.resource(resource);
  if (r.migration_threshold <= 0 || r.failure_ignored) {
    return false;
  }
  int count = work.state.nodes[at(node)].failures_of(resource);
  // The connection to a bundle's container may be held by another node than the container.
  if (r.parent < 0 || work.resource(r.parent).variant != Variant::bundle) {
    for (const int filler : r.fillers) {
      count = model::add_scores(count, work.state.nodes[at(node)].failures_of(filler));
    }
  }
  return count > 0 && count >= r.migration_threshold;
}

void add_score(Assignment& work, int resource, int node, int score, model::ScoreCause cause,
               const std::string& source) {
  for (const int child : work.resource(resource).children) {
    add_score(work, child, node, score, cause, source);
  }
  add_to_nodes(work, resource, node, score, cause, source);
}

void apply_node_criteria(Assignment& work) {
  for (const model::HistoryScore& each : work.state.history_scores) {
    const auto add = each.inherited ? add_score : add_to_nodes;
    add(work, each.resource, each.node, each.score, each.cause, each.ticket);
  }
  const int count = static_cast<int>(work.state.resources.size());
  for (int i = 0; i < count; ++i) {
    apply_shutdown_lock(work, i);
  }
  for (const LocationConstraint& location : work.state.locations) {
    if (location.resource >= 0) {
      apply_location(work, location.resource, location, additions_of(work, location));
    }
  }
  const Failures failures = lasting_failures(work);
  for (int i = 0; i < count; ++i) {
    if (work.resource(i).children.empty()) {
      apply_stickiness(work, i);
      apply_fail_limits(work, i, failures);
    }
  }
  apply_exclusive_discovery(work);
  const LocalNodes local(work);
  for (int i = 0; i < count && work.state.options.have_remotes; ++i) {
    avoid_remote_nodes(work, i, local);
  }
}

}  // namespace mainstay::scheduler

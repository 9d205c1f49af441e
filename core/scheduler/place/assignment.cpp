// SPDX-License-Identifier: Apache-2.0
// The working state of the assignment: what is where, and putting something somewhere.
#include "core/scheduler/place/assignment.h"

#include <algorithm>
#include <set>

#include "core/scheduler/read/fenceable.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Role;
using model::Variant;

/// Every node on which a resource or a member is (or will be), each once, in the order of members.
void collect_nodes(const Assignment& work, int resource, bool current, std::vector<int>& nodes) {
  const auto add = [&](int node) {
    if (node >= 0 && std::find(nodes.begin(), nodes.end(), node) == nodes.end()) {
      nodes.push_back(node);
    }
  };
  if (!work.children(resource).empty()) {
    for (const int child : work.children(resource)) {
      collect_nodes(work, child, current, nodes);
    }
  } else if (current) {
    for (const int node : work.resource(resource).running_on) {
      add(node);
    }
  } else {
    add(work.placement.node[at(resource)]);
  }
}

void index_nodes(Assignment& work) {
  work.late_scores = model::NodeMap<int>::generate(work.node_count(),
                                                   [&](int node) { return work.late_score(node); });
  std::set<std::string_view, LessIgnoringCase> names;
  std::vector<int> order;
  for (int node = 0; node < work.node_count(); ++node) {
    const std::string_view name = own_value(work, node, "#uname");
    work.nameless.extend(node + 1, name.empty());
    work.has_unique_names = work.has_unique_names && (name.empty() || names.insert(name).second);
    order.push_back(node);
  }
  std::stable_sort(order.begin(), order.end(),
                   [&](int a, int b) { return work.node(a).name < work.node(b).name; });
  work.placement.name_rank.resize(order.size());
  for (int rank = 0; rank < work.node_count(); ++rank) {
    work.placement.name_rank[at(order[at(rank)])] = rank;
  }
}

/// The node of a replica, or of a removed connection, is allowed only for a few resources.
void restrict_implicit_nodes(Assignment& work) {
  const bool symmetric = work.state.options.symmetric;
  // For each such node, the range of resource indices that can be allowed.
  using Range = std::optional<std::pair<int, int>>;
  const auto ranges = model::NodeMap<Range>::generate(work.node_count(), [&](int node) -> Range {
    const model::NodeState& host = work.node(node);
    // Resources that were there before a configured node became the bundle's know it, as banned.
    if (host.of_bundle && symmetric) {
      return std::pair(0, host.configured ? host.remote_resource : 0);
    }
    // Where nothing may run unless that is said, connections still know the nodes that are there.
    if (host.of_bundle) {
      return std::pair(host.remote_resource, static_cast<int>(work.state.resources.size()));
    }
    return host.of_removed ? Range({0, 0}) : std::nullopt;
  });
  if (ranges.count_if([](const Range& range) { return range.has_value(); }) == 0) {
    return;
  }
  for (int index = 0; at(index) < work.state.resources.size(); ++index) {
    const Resource& resource = work.resource(index);
    const bool qualifies = symmetric ? resource.variant != Variant::bundle
                                     : resource.is_remote && !resource.container.empty();
    work.change_weights(index).update(ranges, [&](Weight& weight, const Range& range) {
      if (range) {
        weight.allowed = qualifies && index >= range->first && index < range->second;
      }
    });
  }
}

void put(Assignment& work, int resource, int node) {
  work.assigned_node(resource) = node;
  ++work.placement.load[at(node)];
  take_capacity(work, node, resource);
}

}  // namespace

Assignment::Assignment(const model::ClusterState& cluster, const PlacementRules& by,
                       PlacementTrace* record)
    : state(cluster), rules(by), trace(record), colocations(link_resources(cluster)) {
  const std::size_t count = state.resources.size();
  const std::size_t hosts = state.nodes.size();
  placement.node.assign(count, -1);
  placement.role.assign(count, Role::unknown);
  placement.managed.assign(count, 1);
  placement.left_out.assign(count, 0);
  const auto base = Weights::generate(node_count(), [&](int index) {
    return Weight{node(index).base_score, state.options.symmetric};
  });

  placement.weights.assign(count, base);
  placement.promotion.assign(count, 0);
  placement.top_level = state.top_level;
  progress.resize(count);
  instances.resize(count);
  chosen_score.assign(count, 0);
  placement.load.assign(hosts, 0);
  for (const Resource& resource : state.resources) {
    const auto index = static_cast<std::size_t>(&resource - state.resources.data());
    placement.children.push_back(resource.children);
    priority.push_back(resource.priority);
    const auto target = resource.meta.find("container-attribute-target");
    reads_host.push_back(target != resource.meta.end() && target->second == "host" ? 1 : 0);
    placement.role[index] = resource.next_role;
    placement.managed[index] = resource.managed && !resource.blocked ? 1 : 0;
    if (!resource.children.empty()) {
      instances[index] = {node_count(), 0};
    }
    if (resource.is_remote && !resource.container.empty()) {
      // Where its container may be is said of that; the connection itself may be anywhere.
      placement.weights[index].update([](Weight& weight) { weight.allowed = true; });
    }
  }
  allow_bundle_nodes();
  index_nodes(*this);
  for (std::size_t i = 0; i < state.locations.size(); ++i) {
    if (state.locations[i].role == Role::promoted) {
      promoted_locations.push_back(static_cast<int>(i));
    }
  }
  for (const model::NodeState& each : state.nodes) {
    placement.nodes.emplace_back(each);
    placement.available.extend(placement.available.size() + 1,
                               scheduler::is_available(each, placement.nodes.back()));
    auto& free = placement.free_capacity.emplace_back();
    for (const auto& [name, value] : each.utilization) {
      free[name] = std::atoi(value.c_str());
    }
  }
}

int Assignment::late_score(int index) const {
  const model::NodeState& host = node(index);
  const bool stays = host.type == model::NodeType::remote || (host.online && !host.shutdown);
  return stays ? host.base_score : -kInfinity;
}

void Assignment::allow_bundle_nodes() {
  restrict_implicit_nodes(*this);
  for (const Resource& bundle : state.resources) {
    for (const model::BundleReplica& replica : bundle.replicas) {
      if (replica.child < 0) {
        continue;
      }
      Weights& child = change_weights(replica.child);
      child.update([](Weight& weight) { weight.allowed = false; });
      child.set(replica.node, {500, true});
      change_weights(bundle.bundled).set(replica.node, {-kInfinity, true});
    }
  }
}

bool Assignment::is_guest(int index) const {
  return scheduler::is_guest(state, index);
}

int top_of(const Assignment& work, int resource) {
  return top_below_bundle(work.state, resource);
}

int location_of(const Assignment& work, int resource, bool current) {
  std::vector<int> nodes;
  collect_nodes(work, resource, current, nodes);
  return nodes.size() == 1 ? nodes.front() : -1;
}

int current_node(const Assignment& work, int resource, int* count) {
  const Resource& r = work.resource(resource);
  const std::vector<int>& nodes = r.running_on;
  if (count != nullptr) {
    *count = static_cast<int>(nodes.size());
  }
  const auto clean = [&](int node) { return work.node(node).online && !work.node(node).unclean; };
  int best = -1;
  for (const int node : nodes) {
    if (r.partial_migration_source >= 0) {
      if (node == r.partial_migration_source) {
        return node;
      }
    } else if (r.requirement < model::Requires::fencing && clean(node) &&
               (best < 0 || !clean(best))) {
      best = node;
    }
    best = best < 0 ? node : best;
  }
  return best;
}

Role role_of(const Assignment& work, int resource, bool current) {
  Role role = Role::unknown;
  if (work.resource(resource).variant == Variant::primitive) {
    return current ? work.resource(resource).role : work.placement.role[at(resource)];
  }
  for (const int child : work.children(resource)) {
    role = std::max(role, role_of(work, child, current));
  }
  return role;
}

int chosen_score(const Assignment& work, int resource) {
  if (work.children(resource).empty()) {
    return work.chosen_score[at(resource)];
  }
  for (const int child : work.children(resource)) {
    if (location_of(work, child, false) >= 0) {
      return chosen_score(work, child);
    }
  }
  return 0;
}

bool any_node_usable(const Assignment& work, const Weights& weights) {
  auto available = work.placement.available.runs().begin();
  for (const auto& [begin, end, weight] : weights.runs()) {
    while (available->end <= begin) {
      ++available;
    }
    // Available and unavailable runs alternate.
    if (weight.is_eligible() && (available->value || available->end < end)) {
      return true;
    }
  }
  return false;
}

void unassign(Assignment& work, int resource) {
  work.of(resource).assigned = false;
  if (!work.children(resource).empty()) {
    for (const int child : work.children(resource)) {
      unassign(work, child);
    }
    return;
  }
  const int old = work.assigned_node(resource);
  if (old < 0) {
    return;
  }
  work.assigned_node(resource) = -1;
  --work.placement.load[at(old)];
  give_back_capacity(work, old, resource);
}

void assign_to(Assignment& work, int resource, int node, bool force, bool stop_if_fail) {
  if (!work.children(resource).empty()) {
    for (const int child : work.children(resource)) {
      assign_to(work, child, node, force, stop_if_fail);
    }
    return;
  }
  if (!force && node >= 0 &&
      (work.weights(resource)[node].score < 0 ||
       (!work.is_available(node) && !work.is_guest(node)))) {
    if (stop_if_fail) {
      work.next_role(resource) = Role::stopped;
    }
    node = -1;
  }
  unassign(work, resource);
  work.of(resource).assigned = true;
  if (node >= 0) {
    put(work, resource, node);
    // What just stays where it is was not chosen for its score.
    work.chosen_score[at(resource)] = force ? 0 : work.weights(resource)[node].score;
  } else if (stop_if_fail) {
    work.next_role(resource) = Role::stopped;
    work.placement.left_out[at(resource)] = 1;
  }
}

void record_reason(Assignment& work, ScoreReason reason) {
  if (!work.traces_reasons_of(reason.resource)) {
    return;
  }
  const auto concerns = [&](int node) { return reason.concerns(node); };
  if (work.traces(PlacementTrace::Detail::all_nodes) ||
      (reason.score < 0 &&
       std::ranges::any_of(work.resource(reason.resource).running_on, concerns))) {
    work.trace->reasons.push_back(std::move(reason));
  }
}

void record_scores(Assignment& work, int resource, ScoreLine::Stage stage) {
  if (!work.traces(PlacementTrace::Detail::score_lines) || work.resource(resource).removed) {
    return;
  }
  const Weights& weights = work.weights(resource);
  for (int node = 0; node < work.node_count(); ++node) {
    if (weights[node].allowed) {
      work.trace->lines.push_back({stage, resource, node, weights[node].score});
    }
  }
  for (const int child : work.children(resource)) {
    record_scores(work, child, stage);
  }
}

void record_difference(Assignment& work, const ColocationLink& link, int resource,
                       model::ScoreCause cause, const Weights& before) {
  if (!work.traces_reasons_of(resource)) {
    return;
  }

  const auto has_changed = [&](int node) { return before[node] != work.weights(resource)[node]; };
  if (!work.traces(PlacementTrace::Detail::all_nodes) &&
      std::ranges::none_of(work.resource(resource).running_on, has_changed)) {
    return;
  }
  const int other = cause == model::ScoreCause::colocation ? link.primary : link.dependent;
  before.zip(work.weights(resource), [&](int begin, int end, Weight old, Weight now) {
    if (old.score != now.score && now.allowed) {
      const int difference = now.score <= -kInfinity ? -kInfinity : now.score - old.score;
      record_reason(work,
                    {cause, resource, begin, difference, link.id, other, link.bond, end - begin});
    }
  });
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
// A primitive: its colocations first; then the best node, where its current one wins among equals
// that are wanted. Unmanaged resources stay where they are.
#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Role;

/// Target role and quorum limit what the resource may become.
void limit_role(Assignment& work, int resource) {
  Role& next = work.next_role(resource);
  const Role current = std::max(work.resource(resource).role, Role::stopped);
  const auto& options = work.state.options;
  if (next == Role::stopped) {
    add_score(work, resource, -1, -kInfinity, model::ScoreCause::stopped, "target-role");
  } else if (next > current && !options.have_quorum &&
             options.quorum_policy == model::QuorumPolicy::freeze) {
    next = current;
  }
}

/// Its current node, if that is as good as the best; not for instances of unique clones, which were
/// given theirs before.
int prefer_current(const Assignment& work, int resource, int best) {
  const Weights& weights = work.weights(resource);

  const int parent = work.resource(resource).parent;
  const bool unique_instance = parent >= 0 &&
                               work.resource(parent).variant == model::Variant::clone &&
                               work.resource(parent).unique;
  const int running = current_node(work, resource);
  if (unique_instance || weights[best].score <= 0 || !work.is_available(best) || running < 0 ||
      !work.is_available(running) || work.late_score(running) < 0) {
    return best;
  }
  const bool equal = weights[running].allowed && weights[running].score == weights[best].score;
  return equal ? running : best;
}

/// Must run before the assignment changes the load and the capacity of the chosen node.
void record_tie(Assignment& work, int resource, BestNodes nodes, int chosen) {
  work.trace->ties.erase(resource);  // An instance may be assigned several times.
  if (nodes.second < 0) {
    return;
  }
  const int current = current_node(work, resource);
  const int rival = chosen == nodes.first ? nodes.second : nodes.first;
  NodeCriterion criterion = deciding_criterion(work.state, work.placement, work.weights(resource),
                                               current, chosen, rival);
  if (criterion == NodeCriterion::score) {
    return;
  }
  if (chosen != nodes.first) {  // Only the current node and the roomiest one override the order.
    criterion = chosen == current ? NodeCriterion::current : NodeCriterion::capacity;
  }
  work.trace->ties[resource] = {rival, criterion};
}

void choose_node(Assignment& work, int resource, int prefer, bool stop_if_fail) {
  const int roomiest = ban_insufficient_capacity(work, resource);
  prefer = prefer < 0 ? roomiest : prefer;
  const Weights& weights = work.weights(resource);
  const BestNodes nodes =
      best_nodes(work.state, work.placement, weights, current_node(work, resource));
  int chosen = -1;
  if (nodes.first >= 0) {
    const bool suits = prefer >= 0 && weights[prefer].allowed &&
                       weights[prefer].score >= weights[nodes.first].score &&
                       weights[prefer].score >= 0 && work.is_available(prefer);
    chosen = suits ? prefer : prefer_current(work, resource, nodes.first);
  }
  if (work.traces(PlacementTrace::Detail::all_nodes)) {
    record_tie(work, resource, nodes, chosen);
  }
  assign_to(work, resource, chosen, false, stop_if_fail);
}

/// A remote node will be there if its connection will.
void foresee_remote_node(Assignment& work, int connection) {
  const int node = work.resource(connection).remote_node;
  if (node < 0) {
    return;
  }
  NodeOutlook& outlook = work.placement.nodes[at(node)];
  if (work.assigned_node(connection) >= 0 && work.next_role(connection) != Role::stopped) {
    outlook.online = true;
    outlook.unclean = outlook.unclean && !work.node(node).unseen;
  } else {
    outlook.shutdown = true;
  }
  work.placement.available.set(node, is_available(work.node(node), outlook));
}

}  // namespace

/// What it is colocated with goes first and limits it, its dependents pull it: mandatory links
/// before optional ones.
void rules::apply_colocations(Assignment& work, int resource) {
  const Links others = work.rules.links_with_others(work, resource);
  const InstancePulls* pulls = instance_pulls_of(work, resource);
  const Links dependents =
      pulls != nullptr ? pulls->remaining() : work.rules.links_with_this(work, resource);
  for (const bool mandatory : {true, false}) {
    for (const int index : others) {
      const ColocationLink& link = work.colocations[index];
      if (link.mandatory() == mandatory) {
        follow(work, link, resource);
      }
    }
    if (pulls != nullptr && pulls->are_mandatory() == mandatory) {
      pulls->apply(work, resource);
    }
    for (const int index : dependents) {
      const ColocationLink& link = work.colocations[index];
      if (link.mandatory() == mandatory) {
        pull(work, link, resource);
      }
    }
  }
}

int assign_primitive(Assignment& work, int resource, int prefer, bool stop_if_fail) {
  const Resource& r = work.resource(resource);
  if (r.parent >= 0 && !work.of(r.parent).assigning) {
    return assign(work, r.parent, prefer, stop_if_fail);
  }
  if (work.of(resource).assigned || work.of(resource).assigning) {
    return work.of(resource).assigned ? work.assigned_node(resource) : -1;
  }
  work.of(resource).assigning = true;
  work.rules.apply_colocations(work, resource);
  limit_role(work, resource);
  record_scores(work, resource, ScoreLine::Stage::primitive);
  if (work.state.options.lacks_fencing()) {
    work.placement.managed[at(resource)] = 0;
  }
  if (!work.managed(resource)) {
    work.next_role(resource) = std::max(r.role, Role::stopped);
    assign_to(work, resource, current_node(work, resource), true, stop_if_fail);
  } else if (work.state.options.stop_all_resources) {
    assign_to(work, resource, -1, true, stop_if_fail);
  } else if (!work.of(resource).assigned) {
    choose_node(work, resource, prefer, stop_if_fail);
  }
  work.of(resource).assigning = false;
  if (r.is_remote) {
    foresee_remote_node(work, resource);
  }
  return work.assigned_node(resource);
}

}  // namespace mainstay::scheduler

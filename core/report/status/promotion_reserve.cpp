// SPDX-License-Identifier: Apache-2.0
// The scores follow core/scheduler/place/promotion.cpp. Colocations are left out, because the other
// resource may fail over as well.
#include "core/report/status/promotion_reserve.h"

#include <algorithm>
#include <optional>

#include "core/cib/value_kind.h"

namespace mainstay::report {
namespace {

using model::ClusterState;
using model::Resource;
using model::Role;

/// The primitives of an instance: itself, or the members of its group.
std::vector<int> instance_members(const ClusterState& state, int instance) {
  const std::vector<int>& members = state.resource(instance).children;
  return members.empty() ? std::vector{instance} : members;
}

/// The node that has the attributes of a primitive that runs on `node`.
const model::NodeState& attribute_node(const ClusterState& state, const Resource& primitive,
                                       int node) {
  const int connection = state.nodes[static_cast<std::size_t>(node)].remote_resource;
  const int container = connection < 0 ? -1 : state.resource(connection).container_index;
  const auto target = primitive.meta.find("container-attribute-target");
  if (container >= 0 && target != primitive.meta.end() && target->second == "host" &&
      !state.resource(container).running_on.empty()) {
    node = state.resource(container).running_on.front();
  }
  return state.nodes[static_cast<std::size_t>(node)];
}

std::optional<int> agent_score(const ClusterState& state, const Resource& primitive, int node) {
  const model::Values& attributes = attribute_node(state, primitive, node).attributes;
  auto found = attributes.find(
      "master-" + (primitive.history_id.empty() ? primitive.id : primitive.history_id));
  if (found == attributes.end() && !primitive.unique) {
    found = attributes.find("master-" + primitive.base);
  }
  return found == attributes.end() ? std::nullopt
                                   : std::optional(cib::parse_score(found->second).value_or(0));
}

bool may_take_over(const ClusterState& state, const Resource& clone, int instance) {
  int node = -1;
  std::optional<int> sum;
  for (const int member : instance_members(state, instance)) {
    const Resource& primitive = state.resource(member);
    if (primitive.running_on.empty() || primitive.role == Role::promoted || primitive.failed) {
      return false;
    }
    node = primitive.running_on.front();
    if (state.nodes[static_cast<std::size_t>(node)].absent) {
      return false;
    }
    if (const std::optional<int> own = agent_score(state, primitive, node)) {
      sum = model::add_scores(sum.value_or(0), *own);
    }
  }
  int score = sum.value_or(-1);
  for (const model::LocationConstraint& location : state.locations) {
    const int constrained = location.resource;
    if (location.role != Role::promoted ||
        (constrained != instance && constrained != state.resource(instance).parent &&
         constrained != clone.parent)) {
      continue;
    }
    const auto here = std::ranges::find(location.nodes, node, &std::pair<int, int>::first);
    score = here == location.nodes.end() ? score : model::add_scores(score, here->second);
  }
  return score >= 0;
}

bool lacks_successor(const ClusterState& state, const Resource& clone) {
  const auto is_to_stay_promoted = [&](int member) {
    const Resource& primitive = state.resource(member);
    return primitive.role == Role::promoted && primitive.managed &&
           primitive.target_role != Role::stopped && primitive.target_role != Role::unpromoted;
  };
  const auto is_promoted = [&](int instance) {
    return std::ranges::any_of(instance_members(state, instance), is_to_stay_promoted);
  };
  return std::ranges::any_of(clone.children, is_promoted) &&
         std::ranges::none_of(clone.children,
                              [&](int instance) { return may_take_over(state, clone, instance); });
}

}  // namespace

Strings clones_without_successor(const ClusterState& state) {
  const auto nodes = std::ranges::count(state.nodes, false, &model::NodeState::of_bundle);
  Strings ids;
  for (const Resource& clone : state.resources) {
    const bool has_spare = std::min<std::ptrdiff_t>(clone.clone_max, nodes) > clone.promoted_max;
    if (clone.variant == model::Variant::clone && clone.promotable && has_spare &&
        lacks_successor(state, clone)) {
      ids.push_back((clone.parent < 0 ? clone : state.resource(clone.parent)).id);
    }
  }
  return ids;
}

}  // namespace mainstay::report

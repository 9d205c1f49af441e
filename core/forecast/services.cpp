// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/services.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/model/setback.h"

namespace mainstay::forecast {
namespace {

using model::ClusterState;
using model::Resource;
using model::Role;

/// The bundle of a container, address or connection.
const Resource* bundle_around(const ClusterState& state, const Resource& resource) {
  const Resource* const parent = resource.parent < 0 ? nullptr : &state.resource(resource.parent);
  return parent != nullptr && parent->variant == model::Variant::bundle ? parent : nullptr;
}

bool is_within(const ClusterState& state, int resource, int outer) {
  while (resource >= 0 && resource != outer) {
    resource = state.resource(resource).parent;
  }
  return resource >= 0;
}

/// Whether a location constraint on `other` applies to `resource`.
bool is_bound_by(const ClusterState& state, int resource, int other) {
  const int parent = state.resource(resource).parent;
  const bool follows_in_group =
      parent >= 0 && other >= 0 && other < resource && state.resource(other).parent == parent &&
      state.resource(parent).variant == model::Variant::group && state.resource(parent).colocated;
  return follows_in_group || is_within(state, resource, other) || is_within(state, other, resource);
}

bool locations_allow(const ClusterState& state, int resource, int node) {
  bool is_named = state.options.symmetric;
  for (const model::LocationConstraint& location : state.locations) {
    if (location.role == Role::promoted || !is_bound_by(state, resource, location.resource)) {
      continue;
    }
    for (const auto& [where, score] : location.nodes) {
      if (where == node && score <= -model::kInfinity) {
        return false;
      }
      is_named = is_named || where == node;
    }
  }
  return is_named;
}

bool constraints_allow(const ClusterState& state, int resource, int node, std::set<int>& visited) {
  if (!visited.insert(resource).second) {
    return true;
  }
  return locations_allow(state, resource, node) &&
         std::ranges::all_of(state.colocations, [&](const model::ColocationConstraint& each) {
           const bool binds = each.score >= model::kInfinity && each.node_attribute == "#uname" &&
                              each.dependent_role != Role::promoted && each.primary >= 0 &&
                              is_within(state, resource, each.dependent);
           return !binds || constraints_allow(state, each.primary, node, visited);
         });
}

}  // namespace

bool is_disabled(const ClusterState& state, const Resource& resource) {
  const Resource* outermost = &resource;
  while (outermost->parent >= 0) {
    outermost = &state.resource(outermost->parent);
  }
  return resource.target_role == Role::stopped ||
         (outermost->variant == model::Variant::bundle && outermost->target_role == Role::stopped);
}

bool is_service(const ClusterState& state, const Resource& resource) {
  // A bundle provides its primitive, or else its containers.
  const bool is_auxiliary =
      resource.is_remote || (bundle_around(state, resource) != nullptr &&
                             (!resource.is_bundle_container || resource.contained >= 0));
  return resource.variant == model::Variant::primitive && !resource.removed && !is_auxiliary &&
         resource.agent.standard != "stonith" && !is_disabled(state, resource);
}

InstanceState state_of(const ClusterState& state, const Resource& instance) {
  if (instance.running_on.empty()) {
    return InstanceState::stopped;
  }
  if (std::ranges::none_of(instance.running_on, [&](int node) {
        return state.nodes[static_cast<std::size_t>(node)].online;
      })) {
    return InstanceState::lost;
  }
  const std::string outage = model::outage_attribute(instance.unique ? instance.id : instance.base);
  if ((instance.failed && !instance.failure_ignored) ||
      state.nodes[static_cast<std::size_t>(instance.running_on.front())].attributes.contains(
          outage)) {
    return InstanceState::failed;
  }
  if (instance.start_pending) {
    return InstanceState::starting;
  }
  return instance.pending_task == "stop" ? InstanceState::stopping : InstanceState::working;
}

bool works_promoted(const ClusterState& state, const Resource& instance) {
  return instance.role == Role::promoted && instance.pending_task != "promote" &&
         instance.pending_task != "demote" && state_of(state, instance) == InstanceState::working;
}

bool requires_promotion(const Resource& clone) {
  return clone.promotable && clone.promoted_max > 0 && clone.target_role != Role::unpromoted;
}

void add_provider(const ClusterState& state, const Resource& instance, Strings& nodes) {
  if (state_of(state, instance) != InstanceState::working) {
    return;
  }
  for (const int index : instance.running_on) {
    const model::NodeState& node = state.nodes[static_cast<std::size_t>(index)];
    const auto place = std::ranges::lower_bound(nodes, node.name);
    if (node.online && (place == nodes.end() || *place != node.name)) {
      nodes.insert(place, node.name);
    }
  }
}

void for_each_instance(const ClusterState& state,
                       const std::function<void(const Service&, int index, bool provides)>& visit) {
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const Resource& resource = state.resource(index);
    if (!is_service(state, resource)) {
      continue;
    }
    visit({resource.is_bundle_container ? bundle_around(state, resource)->base : resource.base},
          index, state_of(state, resource) == InstanceState::working);
    const Resource& top = state.resource(state.top_of(index));
    if (requires_promotion(top.bundled >= 0 ? state.resource(top.bundled) : top)) {
      visit({top.base, true}, index, works_promoted(state, resource));
    }
  }
}

Providers providers_of(const ClusterState& state) {
  Providers providers;
  for_each_instance(state, [&](const Service& service, int index, bool provides) {
    Strings& nodes = providers[service];
    if (provides) {
      add_provider(state, state.resource(index), nodes);
    }
  });
  return providers;
}

Strings services_down(const Providers& providers) {
  Strings names;
  for (const auto& [service, nodes] : providers) {
    if (nodes.empty()) {
      names.push_back(service.name());
    }
  }
  return names;
}

bool may_run(const ClusterState& state, int resource, int node) {
  std::set<int> visited;
  return constraints_allow(state, resource, node, visited);
}

std::vector<const model::NodeState*> cluster_nodes(const ClusterState& state) {
  std::vector<const model::NodeState*> nodes;
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::member) {
      nodes.push_back(&node);
    }
  }
  return nodes;
}

const model::NodeState* node_named(const ClusterState& state, const std::string& name) {
  const auto found = std::ranges::find(state.nodes, name, &model::NodeState::name);
  return found == state.nodes.end() || found->type != model::NodeType::member ? nullptr : &*found;
}

std::string short_list(const Strings& items) {
  constexpr std::size_t kShown = 10;
  return items.size() <= kShown
             ? join(items, ", ")
             : formatted("{} and {} more", join({items.begin(), items.begin() + kShown}, ", "),
                         items.size() - kShown);
}

}  // namespace mainstay::forecast

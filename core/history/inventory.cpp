// SPDX-License-Identifier: Apache-2.0
#include "core/history/inventory.h"

#include <algorithm>
#include <new>
#include <numeric>
#include <optional>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/forecast/services.h"
#include "core/report/plan/decision_text.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::history {
namespace {

using scheduler::at;

/// The sets of top-level resources that colocations and orderings connect.
class Stacks {
 public:
  explicit Stacks(const model::ClusterState& state)
      : state_(state), parents_(state.resources.size()) {
    std::iota(parents_.begin(), parents_.end(), 0);
    for (const model::ColocationConstraint& each : state.colocations) {
      connect(each.dependent, each.primary);
    }
    for (const model::OrderingConstraint& each : state.orderings) {
      if (const auto* pair = std::get_if<model::OrderConstraint>(&each)) {
        connect(pair->first, pair->then);
      } else if (const auto* sets = std::get_if<model::OrderSetConstraint>(&each)) {
        connect(*sets);
      }
    }
    for (const model::FailedOperation& failed : state.failed_operations) {
      if (failed.resource >= 0 && state.resource(failed.resource).running_on.empty()) {
        failed_.insert(root_of(failed.resource));
      }
    }
  }

  std::string name_of(int resource) {
    const int root = root_of(resource);
    return connected_.contains(root) ? state_.resource(root).base : "";
  }
  bool has_failure(int resource) { return failed_.contains(root_of(resource)); }

 private:
  int root_of(int resource) {
    int root = state_.top_of(resource);
    while (parents_[at(root)] != root) {
      parents_[at(root)] = parents_[at(parents_[at(root)])];
      root = parents_[at(root)];
    }
    return root;
  }
  void connect(const model::OrderSetConstraint& ordering) {
    int previous = -1;
    for (const model::OrderSet& set : ordering.sets) {
      for (const int resource : set.resources) {
        connect(std::exchange(previous, resource), resource);
      }
    }
  }
  void connect(int one, int other) {
    if (one >= 0 && other >= 0 && root_of(one) != root_of(other)) {
      const auto [first, second] = std::minmax({root_of(one), root_of(other)});
      parents_[at(second)] = first;
      connected_.insert(first);
    }
  }

  const model::ClusterState& state_;
  std::vector<int> parents_;
  std::set<int> connected_;
  std::set<int> failed_;
};

bool awaits_probe(const model::ClusterState& state, const model::Resource& resource) {
  for (std::size_t node = 0; node < state.nodes.size(); ++node) {
    if (state.nodes[node].online && !resource.known_on[static_cast<int>(node)]) {
      return true;
    }
  }
  return false;
}

State state_when_down(const model::ClusterState& state, const model::Resource& resource,
                      bool has_failure, bool is_idle) {
  if (resource.agent.standard == "stonith") {
    return State::device;
  }
  if (forecast::is_disabled(state, resource) || state.options.stop_all_resources) {
    return State::disabled;
  }
  if (!is_idle && awaits_probe(state, resource)) {
    return State::unknown;
  }
  return has_failure || resource.failed || !state.options.have_quorum ? State::failed
                                                                      : State::stopped;
}

/// A service is unmonitored only if all its instances are.
void add_instances(const model::ClusterState& state, const model::Resource& resource,
                   const Strings& providers, ServiceState& service) {
  for (const int index : resource.running_on) {
    const model::NodeState& node = state.nodes[at(index)];
    if (std::ranges::binary_search(providers, node.name)) {
      service.is_unmonitored = (resource.maintenance || node.maintenance) &&
                               (service.instances.empty() || service.is_unmonitored);
      service.instances.emplace(node.name, resource.unique ? resource.id : resource.base);
    }
  }
}

Inventory inventory_of(const model::ClusterState& state, bool is_idle) {
  forecast::Providers providers = forecast::providers_of(state);
  Stacks stacks(state);
  Inventory inventory;
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resource(index);
    if (resource.variant != model::Variant::primitive || resource.removed) {
      continue;
    }
    const model::Resource& top = state.resource(state.top_of(index));
    const ServiceState blank{
        .instances = {},
        .top = &top == &resource ? "" : top.base,
        .stack = stacks.name_of(index),
        .when_down = state_when_down(state, resource, stacks.has_failure(index), is_idle),
        .is_cloned = resource.id != resource.base};
    // The history also covers connections and the parts of bundles, which are not services.
    if ((resource.is_remote || top.variant == model::Variant::bundle) &&
        !forecast::is_disabled(state, resource)) {
      forecast::add_provider(state, resource, providers[{resource.base}]);
    }
    add_instances(state, resource, providers[{resource.base}],
                  inventory.try_emplace(resource.base, blank).first->second);
    if (top.promotable) {
      const forecast::Service role{top.base, true};
      ServiceState& promoted = inventory.try_emplace(role.name(), blank).first->second;
      if (!providers.contains(role)) {
        promoted.when_down = State::disabled;
      } else if (resource.role == model::Role::promoted) {
        add_instances(state, resource, providers[role], promoted);
      }
    }
  }
  return inventory;
}

}  // namespace

State ServiceState::state() const {
  if (instances.empty() || when_down == State::device) {
    return when_down;
  }
  return is_unmonitored ? State::unknown : State::up;
}

Result<Inventory> read_inventory(const cib::Document& cib, LocalTime now, bool is_idle) {
  // All members read the same CIB, so none may exit because of it.
  try {
    const auto state = scheduler::read_cluster_state(cib.root(), now);
    return state ? Result<Inventory>(inventory_of(*state, is_idle)) : state.error();
  } catch (const std::bad_alloc&) {
    return Error{make_error_code(Errc::limit_exceeded), {}};
  }
}

std::map<std::string, std::string> withdrawal_reasons(const model::ClusterState& state,
                                                      const scheduler::PlacementTrace& trace,
                                                      const model::TransitionGraph& graph) {
  std::map<std::string, std::string> reasons;
  std::optional<report::DecisionText> text;
  for (const model::Decision& decision : graph.decisions) {
    if (decision.is_about_node() || decision.from.empty()) {
      continue;
    }
    if (!text) {
      text.emplace(state, state, trace);
    }
    const int index = text->resource_of(decision);
    if (index < 0) {
      continue;
    }
    const model::Resource& resource = state.resource(index);
    model::Decision explained = decision;
    if (resource.running_on.size() > 1 && resource.partial_migration_target < 0) {
      explained.reason = {model::Reason::Kind::multiply_active};
    }
    std::string& reason = reasons[decision.subject] = text->reason(explained);
    // The scores of a later member of a group only show that it follows the first one.
    if (decision.verb == model::Decision::Verb::move && !explained.reason && resource.parent >= 0) {
      const model::Resource& group = state.resource(resource.parent);
      const std::string& first = state.resource(group.children.front()).id;
      if (group.variant == model::Variant::group && group.colocated && first != resource.id &&
          reasons.contains(first) && reasons[first] != reason) {
        reason = formatted("because it follows {}, which moves {}", first, reasons[first]);
      }
    }
    if (reason.empty()) {
      reason = "because the scheduler has changed its placement";
    }
    for (const int node : resource.running_on) {
      reasons[formatted("{} {}", resource.unique ? resource.id : resource.base,
                        state.nodes[at(node)].name)] = reason;
    }
  }
  return reasons;
}

}  // namespace mainstay::history

// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/replicas.h"

#include <algorithm>
#include <map>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/forecast/forecast.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

bool has_unfit_instance(const model::PrivateAttributes& reports) {
  return std::ranges::any_of(reports, [&reports](const auto& node) {
    return std::ranges::any_of(model::details_on(reports, node.first),
                               [](const auto& each) { return each.second.is_unfit(); });
  });
}

}  // namespace

std::vector<InstanceDetails> details_of(const model::ClusterState& state,
                                        const model::PrivateAttributes& reports) {
  std::vector<std::map<std::string, model::AgentDetails>> by_node;
  for (const model::NodeState& node : state.nodes) {
    by_node.push_back(node.online ? model::details_on(reports, node.name)
                                  : std::map<std::string, model::AgentDetails>());
  }
  std::vector<InstanceDetails> all;
  for (int index = 0; index < std::ssize(state.resources); ++index) {
    const model::Resource& instance = state.resource(index);
    if (instance.variant != model::Variant::primitive) {
      continue;
    }
    for (const int node : instance.running_on) {
      const auto& reported = by_node[static_cast<std::size_t>(node)];
      if (const auto found = reported.find(instance.name_in_history()); found != reported.end()) {
        all.push_back({index, state.nodes[static_cast<std::size_t>(node)].name, found->second});
      }
    }
  }
  return all;
}

bool is_replica(const model::ClusterState& state, const model::Resource& instance) {
  return instance.role == model::Role::unpromoted && instance.pending_task != "promote" &&
         state_of(state, instance) == InstanceState::working;
}

BrokenReplicas broken_replicas(const model::ClusterState& state,
                               const model::PrivateAttributes& reports) {
  BrokenReplicas broken;
  if (!has_unfit_instance(reports)) {
    return broken;
  }
  Providers providers = providers_of(state);
  for (const auto& [index, node, details] : details_of(state, reports)) {
    const std::string& clone = state.resource(state.top_of(index)).base;
    if (details.is_unfit() && is_replica(state, state.resource(index)) &&
        !providers[{clone, true}].empty()) {
      broken.push_back({clone, node, details.summary});
    }
  }
  return broken;
}

BrokenReplicas promoted_among(BrokenReplicas replicas, const Providers& after) {
  std::erase_if(replicas, [&after](const BrokenReplica& replica) {
    const auto promoted = after.find({replica.clone, true});
    return promoted == after.end() || !std::ranges::binary_search(promoted->second, replica.node);
  });
  return replicas;
}

BrokenReplicas promoted_by(const cib::Change& change, const cib_edit::Snapshot& at) {
  if (!at.cluster || !has_unfit_instance(at.cluster->private_attributes)) {
    return {};
  }
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  cib::Document future = at.cib;
  if (!state || !future.apply(change, {}, at.now.utc)) {
    return {};
  }
  return promoted_among(broken_replicas(*state, at.cluster->private_attributes),
                        settle(future, {}, at.now).value_or({}).after);
}

std::string node_and_cause(const BrokenReplica& replica) {
  return replica.summary.empty() ? replica.node
                                 : formatted("{} ({})", replica.node, replica.summary);
}

std::string replicas_text(const BrokenReplicas& replicas) {
  Strings names;
  for (const BrokenReplica& replica : replicas) {
    names.push_back(formatted("{} on {}", replica.clone, node_and_cause(replica)));
  }
  return formatted("the broken replica{} of {}", names.size() == 1 ? "" : "s", short_list(names));
}

std::string promotion_risk_text(const BrokenReplicas& replicas) {
  return replicas_text(replicas) + " would be promoted, which can lose acknowledged writes";
}

std::string promotion_refusal_text(const BrokenReplicas& replicas) {
  return promotion_risk_text(replicas) +
         ". Repair the replication, or use --force to accept the loss";
}

}  // namespace mainstay::forecast

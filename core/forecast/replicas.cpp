// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/replicas.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/data_records.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/forecast/forecast.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

bool has_unfit_instance(const model::PrivateAttributes& reports) {
  return std::ranges::any_of(reports, [&reports](const auto& node) {
    return std::ranges::any_of(model::details_on(reports, node.first),
                               [](const auto& each) { return each.second.is_unfit(); });
  });
}

/// These scripts keep a replica promotable whatever its state. Plugins check it.
bool needs_check(std::string_view provider, std::string_view type) {
  return provider == "heartbeat" && cib::is_one_of(type, {"mariadb", "redis"});
}

bool has_script_that_needs_check(const cib::Document& cib) {
  return cib.root().child("configuration").child("resources").find_node([](pugi::xml_node each) {
    return needs_check(each.attribute("provider").value(), each.attribute("type").value());
  });
}

/// The details precede the result of a monitor.
bool awaits_first_monitor(const model::NodeState& node, const model::Resource& instance) {
  const auto history =
      std::ranges::find(node.history, instance.name_in_history(), &model::HistoryResource::id);
  const auto is_recurring = [](const auto& each) { return each.interval > Duration{0}; };
  const auto is_result = [&](const model::HistoryEntry& entry) {
    return is_recurring(entry) && entry.status != model::kOpPending;
  };
  return std::ranges::any_of(instance.operations, is_recurring) &&
         (history == node.history.end() || std::ranges::none_of(history->entries, is_result));
}

/// `details`: those of the instance's node.
std::optional<BrokenReplica> as_broken(const model::ClusterState& state,
                                       const model::Resource& instance,
                                       const model::AgentDetails& details) {
  const model::NodeState& node = state.nodes[static_cast<std::size_t>(instance.running_on.front())];
  BrokenReplica replica{.clone = state.resource(state.top_of(instance.parent)).base,
                        .node = node.name,
                        .summary = details.summary,
                        .primitive = instance.base,
                        .allows_data_loss = instance.allows_data_loss};
  if (!model::recorded_primitives(state, instance).empty()) {
    replica.standing = model::data_standing(node, instance.base);
  }
  if (details.is_unfit()) {
    return replica;
  }
  if (!details.is_fit && needs_check(instance.agent.provider, instance.agent.type) &&
      !instance.allows_data_loss && !instance.meta.contains("agent-implementation") &&
      !awaits_first_monitor(node, instance)) {
    replica.cause = BrokenReplica::Cause::unchecked;
    if (replica.summary.empty()) {
      replica.summary =
          instance.agent.type == "mariadb"
              ? "not checked: that requires a monitor and the package mainstay-agent-mariadb"
              : "not checked: that requires a monitor, and parameters that the plugin supports";
    }
    return replica;
  }
  replica.cause = BrokenReplica::Cause::recorded;
  replica.summary = instance.managed ? "not yet known to have caught up with the primary"
                                     : "not checked while it is unmanaged";
  return replica.is_barred() ? std::optional(replica) : std::nullopt;
}

bool lacks_primary(const BrokenReplica& replica, const Providers& after) {
  const auto promoted = after.find({replica.clone, true});
  const auto running = after.find({replica.primitive, false});
  return promoted != after.end() && promoted->second.empty() && running != after.end() &&
         std::ranges::contains(running->second, replica.node) &&
         !std::ranges::contains(running->second, replica.primary);
}

/// The outdated instances that the online nodes may be about to start.
BrokenReplicas starting_replicas(const model::ClusterState& state) {
  BrokenReplicas starting;
  Providers providers = providers_of(state);
  for (const model::Resource& primary : state.resources) {
    if (primary.variant != model::Variant::primitive || primary.role != model::Role::promoted ||
        primary.running_on.empty() || model::recorded_primitives(state, primary).empty()) {
      continue;
    }
    for (const model::NodeState& node : state.nodes) {
      if (node.online && model::lacks_data(node, {primary.base}) &&
          !std::ranges::contains(providers[{primary.base, false}], node.name)) {
        starting.push_back(
            {.clone = state.resource(state.top_of(primary.parent)).base,
             .node = node.name,
             .summary = "not started yet",
             .primitive = primary.base,
             .cause = BrokenReplica::Cause::recorded,
             .standing = model::DataStanding::outdated,
             .primary = state.nodes[static_cast<std::size_t>(primary.running_on[0])].name});
      }
    }
  }
  return starting;
}

/// Empty for a file, and if no resource can have a broken replica.
std::optional<model::ClusterState> state_with_replicas(const cib_edit::Snapshot& at) {
  if (!at.cluster || !(has_unfit_instance(at.cluster->private_attributes) ||
                       !cib::data_records(at.cib).empty() || has_script_that_needs_check(at.cib))) {
    return std::nullopt;
  }
  auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  return state ? std::optional(std::move(*state)) : std::nullopt;
}

BrokenReplicas broken_or_starting(const cib_edit::Snapshot& at) {
  const auto state = state_with_replicas(at);
  if (!state || !at.cluster) {
    return {};
  }
  BrokenReplicas replicas = broken_replicas(*state, at.cluster->private_attributes);
  replicas.append_range(starting_replicas(*state));
  return replicas;
}

Providers providers_after(const cib::Change& change, const cib_edit::Snapshot& at,
                          const Assumptions& events = {}) {
  cib::Document future = at.cib;
  return future.apply(change, {}, at.now.utc) ? settle(future, events, at.now).value_or({}).after
                                              : Providers();
}

/// For a node that is none of withheld_replicas().
Error nothing_to_accept(const model::ClusterState& state, const model::Resource& clone,
                        const std::string& node) {
  if (!clone.promotable) {
    return fail(Errc::invalid_input, "it is no promotable clone");
  }
  if (!std::ranges::contains(state.nodes, node, &model::NodeState::name)) {
    return fail(Errc::not_found, formatted("the cluster has no node '{}'", node));
  }
  if (const Strings primaries = providers_of(state)[{clone.id, true}]; !primaries.empty()) {
    return fail(Errc::conflict,
                formatted("it is promoted on {}. To change that, use 'mainstay resource move'",
                          join(primaries, ", ")));
  }
  return fail(Errc::conflict,
              formatted("no data record keeps a working replica on {} from its promotion. For "
                        "the cause, see 'mainstay status' and 'mainstay explain {}'",
                        node, clone.id));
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
    // No monitor renews the details in maintenance mode.
    if (instance.variant != model::Variant::primitive || instance.maintenance) {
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
  std::map<std::string, std::map<std::string, model::AgentDetails>> by_node;
  for (const model::Resource& instance : state.resources) {
    if (instance.variant != model::Variant::primitive || instance.parent < 0 ||
        !is_replica(state, instance)) {
      continue;
    }
    const std::string& node = state.nodes[static_cast<std::size_t>(instance.running_on[0])].name;
    if (!reports.contains(node)) {
      continue;  // It is a file.
    }
    const auto [details, is_new] = by_node.try_emplace(node);
    if (is_new) {
      details->second = model::details_on(reports, node);
    }
    if (auto replica = as_broken(state, instance, details->second[instance.name_in_history()])) {
      broken.push_back(std::move(*replica));
    }
  }
  Providers providers = broken.empty() ? Providers() : providers_of(state);
  std::erase_if(broken, [&](const auto& each) { return providers[{each.clone, true}].empty(); });
  return broken;
}

BrokenReplicas broken_replicas(const cib_edit::Snapshot& at) {
  const auto state = state_with_replicas(at);
  return state && at.cluster ? broken_replicas(*state, at.cluster->private_attributes)
                             : BrokenReplicas();
}

BrokenReplicas promoted_among(BrokenReplicas replicas, const Providers& after) {
  std::erase_if(replicas, [&after](const BrokenReplica& replica) {
    const auto promoted = after.find({replica.clone, true});
    return replica.allows_data_loss || promoted == after.end() ||
           !std::ranges::binary_search(promoted->second, replica.node);
  });
  return replicas;
}

BrokenReplicas relied_on(BrokenReplicas replicas, const Providers& after) {
  std::erase_if(replicas, [&after](const BrokenReplica& replica) {
    return promoted_among({replica}, after).empty() &&
           !(replica.is_barred() && lacks_primary(replica, after));
  });
  return replicas;
}

BrokenReplicas promoted_by(const cib::Change& change, const cib_edit::Snapshot& at) {
  const BrokenReplicas broken = broken_or_starting(at);
  BrokenReplicas needed = broken.empty() ? broken : relied_on(broken, providers_after(change, at));
  if (std::ranges::none_of(needed, &BrokenReplica::is_barred)) {
    return needed;
  }
  // The change itself may forbid a primary. A replica that has not started has no promotion score.
  cib::Change with_loss = acceptance_of_loss(at.cib, needed);
  with_loss.append_range(change);
  const Providers after = providers_after(with_loss, at);
  std::erase_if(needed, [&](const BrokenReplica& replica) {
    return replica.primary.empty() && promoted_among({replica}, after).empty();
  });
  return needed;
}

BrokenReplicas needed_without(const Strings& nodes, const cib_edit::Snapshot& at) {
  const BrokenReplicas broken = broken_or_starting(at);
  return broken.empty() ? broken : relied_on(broken, providers_after({}, at, {.stopped = nodes}));
}

Strings switchover_losses(const cib::Change& change, const cib_edit::Snapshot& at,
                          const Assumptions& events) {
  constexpr std::string_view kPrefix = "empties_";
  const auto mentions_loss = [&](const auto& node) {
    return std::ranges::any_of(node.second,
                               [&](const auto& each) { return each.second.contains(kPrefix); });
  };
  if (!at.cluster || std::ranges::none_of(at.cluster->private_attributes, mentions_loss)) {
    return {};
  }
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  Providers after = providers_after(change, at, events);
  Strings warnings;
  for (const InstanceDetails& each : state ? details_of(*state, at.cluster->private_attributes)
                                           : std::vector<InstanceDetails>()) {
    const model::Resource* top = &state->resource(state->top_of(each.resource));
    const Strings& promoted = after[{top->id, true}];
    for (const auto& [name, value] : each.details.values) {
      if (name.starts_with(kPrefix) && !promoted.empty() &&
          !std::ranges::contains(promoted, each.node)) {
        std::string what = name.substr(kPrefix.size());
        std::ranges::replace(what, '_', ' ');
        warnings.push_back(
            formatted("the switchover of {} empties its {}: {}", top->id, what, value));
      }
    }
  }
  return warnings;
}

cib::Change acceptance_of_loss(const cib::Document& cib, const BrokenReplicas& replicas) {
  cib::Change change;
  for (const BrokenReplica& replica : replicas) {
    if (replica.standing) {
      change.append_range(cib::record_standings(cib, replica.primitive,
                                                {{replica.node, model::DataStanding::accepted}}));
    }
  }
  return change;
}

Status accept_if_forced(cib_edit::CibChange& change, const cib::Document& cib,
                        const BrokenReplicas& promoted, bool is_forced) {
  if (promoted.empty()) {
    return Done{};
  }
  if (!is_forced) {
    return fail(Errc::conflict, promotion_refusal_text(promoted));
  }
  change.edits.append_range(acceptance_of_loss(cib, promoted));
  change.warnings.push_back(promotion_risk_text(promoted));
  return Done{};
}

Strings withheld_replicas(const model::ClusterState& state, const model::Resource& clone) {
  if (!requires_promotion(clone) || clone.children.empty()) {
    return {};
  }
  const Strings recorded = model::recorded_primitives(state, state.resource(clone.children[0]));
  if (recorded.empty()) {
    return {};
  }
  Strings nodes;
  for (const model::Resource& instance : state.resources) {
    if (instance.base != recorded.front() || instance.running_on.empty()) {
      continue;
    }
    const model::NodeState& node = state.nodes[static_cast<std::size_t>(instance.running_on[0])];
    if (instance.role == model::Role::promoted) {
      return {};
    }
    if (is_replica(state, instance) && model::lacks_data(node, recorded)) {
      nodes.push_back(node.name);
    }
  }
  return nodes;
}

Result<cib_edit::CibChange> accept_loss(const cib_edit::Snapshot& at, const std::string& id,
                                        const std::string& node) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  const auto named = std::ranges::find(state->resources, id, &model::Resource::base);
  if (named == state->resources.end()) {
    return cib_edit::no_such_resource(id);
  }
  const model::Resource& clone =
      state->resource(state->top_of(static_cast<int>(named - state->resources.begin())));
  if (!std::ranges::contains(withheld_replicas(*state, clone), node)) {
    return within("cannot accept a loss for " + clone.id, nothing_to_accept(*state, clone, node));
  }
  cib_edit::CibChange change;
  for (const std::string& primitive :
       model::recorded_primitives(*state, state->resource(clone.children.front()))) {
    change.edits.append_range(
        cib::record_standings(at.cib, primitive, {{node, model::DataStanding::accepted}}));
  }
  change.warnings.push_back(formatted(
      "the writes to {} that {} has missed are lost when it is promoted", clone.id, node));
  change.expected.push_back({clone.id, cib_edit::Expectation::Kind::on_node, node, true});
  return change;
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

// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/forecast.h"

#include <algorithm>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/forecast/elections.h"
#include "core/forecast/prediction.h"
#include "core/healing/edits.h"
#include "core/healing/steps.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

/// Fencing, recovery, a retry and promotion each take at most two transitions.
constexpr int kMaxTransitions = 7;

/// Returns whether the transition does anything.
bool add_decisions(Forecast& result, const model::ClusterState& state,
                   const model::TransitionGraph& graph) {
  std::set<std::string> devices;
  for (const model::Resource& resource : state.resources) {
    if (resource.agent.standard == "stonith") {
      devices.insert(resource.id);
    }
  }
  bool is_active = false;
  for (const model::Decision& decision : graph.decisions) {
    if (decision.blocked) {
      continue;
    }
    is_active = true;
    if (decision.verb == model::Decision::Verb::fence && decision.fence_action != "on" &&
        node_named(state, decision.subject) != nullptr) {
      result.fenced.push_back(decision.subject);
    }
    if (decision.is_about_node() || !devices.contains(decision.subject)) {
      result.actions.push_back(formatted("{} {} ({})", model::verb_text(decision.verb),
                                         decision.subject, model::details_text(decision)));
    }
  }
  return is_active;
}

Result<Providers> providers_in(const cib::Document& cib, LocalTime now) {
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  return state ? Result<Providers>(providers_of(*state)) : state.error();
}

/// Makes the retries that self-healing would make now. Returns whether there are any.
bool assume_retries(Forecast& result, cib::Document& cib, const Prediction& idle, LocalTime now) {
  if (std::ranges::none_of(idle.state.resources, &model::Resource::self_healing)) {
    return false;
  }
  // The history in `idle.state` refers to the CIB before the simulation.
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  model::HealingSteps steps =
      state ? healing::decide(cib, *state, idle.graph, now).steps : model::HealingSteps();
  std::erase_if(steps, [](const model::HealingStep& step) {
    return step.kind != model::HealingStep::Kind::retry;
  });
  for (const model::HealingStep& step : steps) {
    result.retries.push_back(step.resource + " on " + step.node);
  }
  return !steps.empty() && healing::assume(cib, steps, now.utc);
}

}  // namespace

Result<Forecast> settle(cib::Document& cib, const Assumptions& event, LocalTime now) {
  const auto before = providers_in(cib, now);
  if (const Status assumed = before ? assume(cib.mutable_root(), event) : before.error();
      !assumed) {
    return assumed.error();
  }
  Forecast result;
  for (int number = 0; number <= kMaxTransitions; ++number) {
    auto next = play(cib, now);
    if (!next) {
      return next.error();
    }
    result.after = providers_of(next->state);
    const bool is_active = add_decisions(result, next->state, next->graph);
    if (number == 0) {
      result.first_transition = std::move(next->graph);
      result.fencing_faults = std::move(next->fencing_faults);
      keep_lost_node_down(cib.mutable_root(), event);
    }
    if (!is_active && !assume_elections(cib.mutable_root(), next->state) &&
        !assume_retries(result, cib, *next, now)) {
      break;
    }
  }
  for (const auto& [service, nodes] : *before) {
    if (!nodes.empty() && result.after[service].empty()) {
      result.lost.push_back(service.name());
    }
  }
  return result;
}

Result<Forecast> settle_copy(cib::Document cib, const Assumptions& event, LocalTime now) {
  return settle(cib, event, now);
}

std::set<std::string> needed_for_quorum(const model::ClusterStatus& cluster) {
  const model::View& view = cluster.view;
  std::uint64_t present = cluster.is_device_silent ? 0 : view.quorum.device_votes;
  for (const model::Node& host : view.hosts) {
    present += view.votes_of(host.id);
  }
  const std::uint64_t expected = view.all_votes() + view.quorum.device_votes;
  const std::uint32_t tie_breaker = view.quorum.tie_breaker;
  const bool has_tie_breaker = std::ranges::count(view.hosts, tie_breaker, &model::Node::id) > 0;
  const bool is_pair = view.quorum.two_node && view.configured.size() == 2 && tie_breaker == 0;
  std::set<std::string> needed;
  for (const model::Node& host : view.hosts) {
    const std::uint64_t left = present - view.votes_of(host.id);
    const bool wins_tie = is_pair || (has_tie_breaker && host.id != tie_breaker);
    if (2 * left < expected || (2 * left == expected && !wins_tie)) {
      needed.insert(host.name);
    }
  }
  return needed;
}

std::set<std::string> surely_needed_for_quorum(const model::ClusterStatus& cluster) {
  const model::View& view = cluster.view;
  const bool is_complete = view.hosts.size() == view.configured.size();
  const bool knows_expected_votes = is_complete || !view.quorum.shrinks;
  return view.hosts.size() > 1 && knows_expected_votes ? needed_for_quorum(cluster)
                                                       : std::set<std::string>();
}

Assumptions with_quorum(Assumptions event, const model::ClusterStatus& cluster) {
  if (event.quorum.empty() && surely_needed_for_quorum(cluster).contains(event.node_down)) {
    event.quorum = "no";
  }
  return event;
}

}  // namespace mainstay::forecast

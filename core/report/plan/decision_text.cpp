// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/decision_text.h"

#include "core/base/format.h"
#include "core/model/operation_codes.h"
#include "core/report/name_list.h"
#include "core/report/plan/reason_text.h"
#include "core/report/plan/score_text.h"
#include "core/report/status/status_text.h"

namespace mainstay::report {
namespace {

using model::Decision;
using model::Resource;
using model::Role;
using scheduler::at;
using scheduler::ScoreReason;
using Verb = Decision::Verb;

const char* past_participle(Verb verb) {
  switch (verb) {
    case Verb::start:
      return "started";
    case Verb::stop:
      return "stopped";
    case Verb::move:
      return "moved";
    case Verb::migrate:
      return "migrated";
    case Verb::recover:
      return "recovered";
    case Verb::restart:
      return "restarted";
    case Verb::reload:
      return "reloaded";
    case Verb::promote:
      return "promoted";
    case Verb::demote:
      return "demoted";
    case Verb::repromote:
      return "demoted and promoted again";
    case Verb::fence:
      return "fenced";
    case Verb::shutdown:
      return "shut down";
  }
  return "";
}

std::unordered_map<std::string_view, int> index_by_id(const model::ClusterState& state) {
  std::unordered_map<std::string_view, int> ids;
  ids.reserve(state.resources.size());
  for (std::size_t i = 0; i < state.resources.size(); ++i) {
    ids.emplace(state.resources[i].id, static_cast<int>(i));
  }
  return ids;
}

std::string active_on_several(const model::ClusterState& state, const Resource& resource) {
  Strings nodes;
  for (const int node : resource.running_on) {
    nodes.push_back(state.nodes[at(node)].name);
  }
  return "because it is active on " + listed_names(nodes);
}

}  // namespace

DecisionText::DecisionText(const model::ClusterState& before, const model::ClusterState& state,
                           const scheduler::PlacementTrace& trace)
    : before_(before),
      state_(state),
      placement_(trace.placement),
      ids_before_(index_by_id(before)),
      ids_(index_by_id(state)),
      scores_(state.resources.size()),
      first_failure_(state.resources.size()) {
  for (const ScoreReason& score : trace.reasons) {
    if (score.resource >= 0) {
      scores_[at(score.resource)].push_back(&score);
    }
  }
  for (const model::FailedOperation& failed : state.failed_operations) {
    if (failed.resource >= 0 && first_failure_[at(failed.resource)] == nullptr) {
      first_failure_[at(failed.resource)] = &failed;
    }
  }
}

int DecisionText::resource_of(const Decision& decision) const {
  const auto found = ids_.find(decision.subject);
  return decision.is_about_node() || found == ids_.end() ? -1 : found->second;
}

bool DecisionText::was_active(const Decision& decision) const {
  const auto found = ids_before_.find(decision.subject);
  return found != ids_before_.end() && !before_.resource(found->second).running_on.empty();
}

std::string DecisionText::reason(const Decision& decision) const {
  using Kind = model::Reason::Kind;
  const int resource = resource_of(decision);
  const Kind kind = decision.reason.kind;
  // "No node" and "multiply active" name neither the cause nor the nodes.
  if (resource >= 0 && kind == Kind::multiply_active &&
      state_.resource(resource).running_on.size() > 1U) {
    return active_on_several(state_, state_.resource(resource));
  }
  const std::string found = kind == Kind::none || kind == Kind::no_node ? why(decision) : "";
  return found.empty() && decision.reason ? cause(decision.reason) : found;
}

std::string DecisionText::sentence(const Decision& decision) const {
  return sentence(decision, decision.subject);
}

std::string DecisionText::sentence(const Decision& decision, const std::string& subject) const {
  if (decision.verb == Verb::fence) {
    const char* const blocked = state_.options.have_quorum
                                    ? " Fencing is blocked."
                                    : " Fencing is blocked because the partition has no quorum.";
    return formatted("Node {} {} be fenced ({}): {}.{}", decision.subject,
                     decision.blocked ? "should" : "would", decision.fence_action,
                     model::summary_text(decision.reason), decision.blocked ? blocked : "");
  }
  if (decision.verb == Verb::shutdown) {
    return formatted("Node {} would shut down.", decision.subject);
  }
  const std::string text =
      formatted("{} {} be {} ({})", subject, decision.blocked ? "should" : "would",
                past_participle(decision.verb), details_text(decision));
  const std::string because = reason(decision);
  if (decision.blocked && !because.empty() && because == why(decision)) {
    return text + ", " + because + ". The action is blocked.";  // The reason is not the obstacle.
  }
  return text + (decision.blocked ? " but is blocked" : "") +
         (because.empty() ? "" : ", " + because) + ".";
}

std::string DecisionText::why(const Decision& decision) const {
  const int resource = resource_of(decision);
  if (resource < 0) {
    return "";
  }
  switch (decision.verb) {
    case Verb::start:
      return why_started(decision.subject);
    case Verb::move:
    case Verb::migrate:
      return why_moved(resource);
    case Verb::stop:
      return why_stopped(resource);
    case Verb::recover:
    case Verb::restart:
    case Verb::repromote:
      return why_recovered(resource);
    case Verb::reload:
      return "because its parameters have changed";
    case Verb::promote:
    case Verb::demote:
      return why_role(resource);
    default:
      return "";
  }
}

std::string DecisionText::why_started(const std::string& id) const {
  const auto found = ids_before_.find(id);
  const int known = found == ids_before_.end() ? -1 : found->second;
  if (known >= 0 && !before_.resources[at(known)].running_on.empty()) {
    const std::string& name =
        before_.nodes[at(before_.resources[at(known)].running_on.front())].name;
    const int node = state_.find_node(name);
    const std::string trouble =
        node < 0 ? "is no longer in the cluster" : condition(state_.nodes[at(node)]);
    if (!trouble.empty()) {
      return formatted("because its current node {} {}", name, trouble);
    }
  }
  return "because it is not running";
}

std::string DecisionText::worst_reason(int resource, int node) const {
  const ScoreReason* worst = nullptr;
  for (const ScoreReason* score : scores_[at(resource)]) {
    worst =
        score->concerns(node) && (worst == nullptr || score->score < worst->score) ? score : worst;
  }
  return worst == nullptr || worst->score >= 0 ? "" : phrase(state_, *worst);
}

std::string DecisionText::why_moved(int resource) const {
  const Resource& r = state_.resources[at(resource)];
  const int to = placement_.node[at(resource)];
  if (r.running_on.empty() || to < 0) {
    return "";
  }
  const model::NodeState& from = state_.nodes[at(r.running_on.front())];
  if (const std::string trouble = condition(from); !trouble.empty()) {
    return formatted("because {} {}", from.name, trouble);
  }
  const scheduler::Weights& weights = placement_.weights[at(resource)];
  const int before = weights[r.running_on.front()].score;
  if (before < 0) {
    const std::string ban = worst_reason(resource, r.running_on.front());
    return formatted("because its score on {} is {}{}", from.name, score_text(before),
                     ban.empty() ? "" : " (" + ban + ")");
  }
  const std::string& there = state_.nodes[at(to)].name;
  const int after = weights[to].score;
  if (after == before) {
    return formatted(
        "because {} and {} have the same score and the scheduler balances resources across nodes",
        there, from.name);
  }
  return after < before ? ""
                        : formatted("because {} has a higher score ({} versus {})", there,
                                    score_text(after), score_text(before));
}

std::string DecisionText::why_stopped(int resource) const {
  const Resource& r = state_.resources[at(resource)];
  if (r.removed) {
    return "because it is no longer configured";
  }
  if (r.target_role == Role::stopped) {
    return "because its target-role is Stopped";
  }
  if (state_.options.stop_all_resources) {
    return "because stop-all-resources is true";
  }
  if (placement_.node[at(resource)] >= 0) {
    return "";
  }
  constexpr const char* kNoNodeLeft = "because no node is eligible to run it";
  if (r.running_on.empty()) {
    return kNoNodeLeft;
  }
  const model::NodeState& from = state_.nodes[at(r.running_on.front())];
  if (const std::string trouble = condition(from); !trouble.empty()) {
    return formatted("because {} {} and no other node is eligible", from.name, trouble);
  }
  const bool banned = placement_.weights[at(resource)][r.running_on.front()].score < 0;
  const std::string ban = banned ? worst_reason(resource, r.running_on.front()) : "";
  return ban.empty() ? kNoNodeLeft
                     : formatted("{} ({} is excluded {})", kNoNodeLeft, from.name, ban);
}

std::string DecisionText::why_recovered(int resource) const {
  const Resource& r = state_.resources[at(resource)];
  if (r.running_on.size() > 1U) {
    return active_on_several(state_, r);
  }
  if (const model::FailedOperation* failed = first_failure_[at(resource)]) {
    return formatted(
        "because its {} failed on {} ({})", failed->task, state_.nodes[at(failed->node)].name,
        failed->status == 0 || failed->status == 4 ? model::exit_code_text(failed->rc)
                                                   : model::status_code_text(failed->status));
  }
  return r.failed ? "because it has failed" : "";
}

std::string DecisionText::why_role(int resource) const {
  if (state_.resources[at(resource)].target_role == Role::unpromoted) {
    return "because its target-role is Unpromoted";
  }
  const int instance = promotable_instance(state_, resource);
  return instance < 0
             ? ""
             : "because its promotion score is " + score_text(placement_.promotion[at(instance)]);
}

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/cause_chain.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "core/base/format.h"
#include "core/report/name_list.h"
#include "core/report/plan/reason_text.h"
#include "core/report/plan/score_text.h"
#include "core/report/status/status_text.h"

namespace mainstay::report {
namespace {

using model::Resource;
using model::Role;
using model::ScoreCause;
using model::Variant;
using scheduler::at;
using scheduler::ScoreReason;

/// To be read after "node1 is excluded".
std::string exclusion_phrase(const model::ClusterState& state, const ScoreReason& ban) {
  if (ban.cause == ScoreCause::fail_limit) {
    return is_outage(state, ban)
               ? formatted("because an outage affects {} there", ban.source)
               : formatted("because {} reached its migration-threshold there", ban.source);
  }
  if (ban.cause == ScoreCause::capacity) {
    return "for lack of free capacity (utilization)";
  }
  const std::string text = phrase(state, ban);
  constexpr std::string_view kOrigin = "from ";
  return text.starts_with(kOrigin) ? "by " + text.substr(kOrigin.size()) : text;
}

}  // namespace

CauseChains::CauseChains(const model::ClusterState& state, const model::TransitionGraph& graph,
                         const scheduler::PlacementTrace& trace,
                         const model::PrivateAttributes& reports)
    : state_(state),
      trace_(trace),
      reports_(reports),
      scores_(state.resources.size()),
      failures_(state.resources.size()),
      obstacles_(state.resources.size()),
      steps_(state.resources.size()) {
  for (std::size_t i = 0; i < state.resources.size(); ++i) {
    ids_.emplace(state.resources[i].id, static_cast<int>(i));
  }
  for (const ScoreReason& score : trace.reasons) {
    scores_[at(score.resource)].push_back(&score);
  }
  for (const model::FailedOperation& failed : state.failed_operations) {
    failures_[at(failed.resource)].push_back(&failed);
  }
  for (const model::Decision& decision : graph.decisions) {
    const auto found = ids_.find(decision.subject);
    if (!decision.is_about_node() && found != ids_.end() &&
        (decision.blocked || decision.verb == model::Decision::Verb::stop)) {
      obstacles_[at(found->second)] = &decision;
    }
  }
}

bool CauseChains::will_run(int resource) const {
  const Resource& own = state_.resource(resource);
  const auto runs = [this](int child) { return will_run(child); };
  if (own.variant == Variant::primitive) {
    return trace_.placement.node[at(resource)] >= 0 && obstacles_[at(resource)] == nullptr &&
           !own.blocked;
  }
  return own.variant == Variant::group ? std::ranges::all_of(own.children, runs)
                                       : std::ranges::any_of(own.children, runs);
}

/// The first member that cannot run, or else the first member of a group, which leads the others.
int CauseChains::decisive_part(int resource) const {
  const Resource& own = state_.resource(resource);
  if (own.children.empty() || (own.variant != Variant::group && will_run(resource))) {
    return resource;
  }
  const auto down =
      std::ranges::find_if(own.children, [this](int child) { return !will_run(child); });
  return decisive_part(down == own.children.end() ? own.children.front() : *down);
}

/// The lowest score of the resource on the node, or else that of a group or clone around it.
const ScoreReason* CauseChains::ban_of(int resource, int node) const {
  const ScoreReason* worst = nullptr;
  for (int part = resource; part >= 0; part = state_.resource(part).parent) {
    for (const ScoreReason* score : scores_[at(part)]) {
      // A clone that may run nowhere also reaches its instance limit, which is not the cause.
      const bool is_worse = worst == nullptr || score->score < worst->score ||
                            (score->score == worst->score && worst->cause == ScoreCause::limit);
      worst = score->concerns(node) && score->score < 0 && is_worse ? score : worst;
    }
  }
  return worst;
}

CauseChains::Exclusions CauseChains::exclusions(int resource) const {
  const scheduler::Weights& weights = trace_.placement.weights[at(resource)];
  Exclusions result;
  Strings parts;
  std::map<std::string, Strings> banned;
  for (int node = 0; node < weights.size(); ++node) {
    const std::string& name = state_.nodes[at(node)].name;
    const std::string trouble = condition(state_.nodes[at(node)]);
    if (state_.nodes[at(node)].of_bundle && !weights[node].allowed) {
      continue;
    }
    if (!trouble.empty() && !trace_.placement.available[node]) {
      parts.push_back(formatted("{} {}", name, trouble));
    } else if (!weights[node].allowed) {
      banned["for lack of a location constraint (symmetric-cluster=false)"].push_back(name);
    } else if (weights[node].score >= 0) {
      ++result.eligible;
    } else if (const ScoreReason* ban = ban_of(resource, node)) {
      banned[exclusion_phrase(state_, *ban)].push_back(name);
      if (ban->cause == ScoreCause::colocation && (result.next < 0 || will_run(result.next))) {
        result.next = ban->other;
      }
    } else {
      banned["by a negative score"].push_back(name);
    }
  }
  for (const auto& [reason, nodes] : banned) {
    parts.push_back(formatted("{} {} excluded {}", listed_names(nodes),
                              nodes.size() == 1 ? "is" : "are", reason));
  }
  result.text = join(parts, "; ");
  return result;
}

CauseChains::Step CauseChains::why_down(int resource) const {
  const Resource& own = state_.resource(resource);
  if (own.target_role == Role::stopped) {
    return {own.id + " is disabled (target-role=Stopped)."};
  }
  if (state_.options.stop_all_resources) {
    return {own.id + " is kept stopped, because stop-all-resources is true."};
  }
  if (trace_.placement.node[at(resource)] < 0) {
    if (const Exclusions excluded = exclusions(resource);
        excluded.eligible == 0 && !excluded.text.empty()) {
      return {formatted("{} cannot run on any node: {}.", own.id, excluded.text), excluded.next};
    }
  }
  if (const model::Decision* decision = obstacles_[at(resource)];
      decision != nullptr && decision->reason) {
    const auto other = ids_.find(decision->reason.resource);
    return {formatted("{} cannot run, {}.", own.id, cause(decision->reason)),
            other == ids_.end() ? -1 : other->second};
  }
  if (!state_.options.have_quorum && state_.options.quorum_policy != model::QuorumPolicy::ignore) {
    return {own.id + " cannot run, because the partition has no quorum."};
  }
  const auto unclean = std::ranges::find_if(state_.nodes, &model::NodeState::unclean);
  return {unclean == state_.nodes.end()
              ? own.id + " cannot run, because an action that must precede its start is blocked."
              : formatted("{} cannot run until {} is fenced.", own.id, unclean->name)};
}

CauseChains::Step CauseChains::why_there(int resource) const {
  const int node = trace_.placement.node[at(resource)];
  const std::string placed =
      formatted("{} is assigned to {}", state_.resource(resource).id, state_.nodes[at(node)].name);
  if (const std::string tie = tie_break_text(state_, trace_, resource); !tie.empty()) {
    return {formatted("{}: {}.", placed, tie)};
  }
  if (const Exclusions excluded = exclusions(resource); excluded.eligible <= 1) {
    return {placed + (excluded.text.empty() ? ", the only node." : ": " + excluded.text + "."),
            excluded.next};
  }
  const ScoreReason* best = nullptr;
  for (const ScoreReason* score : scores_[at(resource)]) {
    best =
        score->concerns(node) && score->score > (best == nullptr ? 0 : best->score) ? score : best;
  }
  if (best == nullptr) {
    return {placed + ", which has the highest score."};
  }
  return {formatted("{}, which has the highest score. The largest part is +{} {}.", placed,
                    score_text(best->score), phrase(state_, *best)),
          best->cause == ScoreCause::colocation ? best->other : -1};
}

CauseChains::Step CauseChains::roles_of(int clone) const {
  const Resource& own = state_.resource(clone);
  const scheduler::Placement& placement = trace_.placement;
  Strings nodes;
  Strings promoted;
  Strings scores;
  for (const int instance : own.children) {
    if (const int node = placement.node[at(decisive_part(instance))]; node >= 0) {
      nodes.push_back(state_.nodes[at(node)].name);
      scores.push_back(score_text(placement.promotion[at(instance)]) + " on " + nodes.back());
      if (placement.role[at(instance)] == Role::promoted) {
        promoted.push_back(nodes.back());
      }
    }
  }
  if (!own.promotable) {
    return {formatted("{} has {} assigned{}.", own.id, counted(nodes.size(), "instance"),
                      nodes.empty() ? "" : " to " + listed_names(nodes))};
  }
  if (own.target_role == Role::unpromoted) {
    return {own.id + " has no promoted instance, because its target-role is Unpromoted."};
  }
  return {promoted.empty()
              ? formatted("{} has no instance that can be promoted. The promotion scores, which "
                          "the agent and constraints set, are {}.",
                          own.id, listed_names(scores))
              : formatted("The promoted role of {} is assigned to {}. The promotion scores are {}.",
                          own.id, listed_names(promoted), listed_names(scores))};
}

CauseChains::Step CauseChains::step_of(int resource) const {
  const Resource& own = state_.resource(resource);
  if (own.variant != Variant::primitive) {
    return roles_of(resource);
  }
  if (trace_.placement.managed[at(resource)] == 0 || own.blocked) {
    return {formatted("The cluster takes no action on {}, {}.", own.id, obstacle(state_, own))};
  }
  return will_run(resource) ? why_there(resource) : why_down(resource);
}

std::vector<int> CauseChains::path_from(int resource) const {
  std::vector<int> path;
  std::vector<bool> visited(state_.resources.size());
  for (int next = resource; next >= 0;) {
    const int part = decisive_part(next);
    if (visited[at(part)]) {
      break;
    }
    visited[at(part)] = true;
    path.push_back(part);
    if (!steps_[at(part)]) {
      steps_[at(part)] = step_of(part);
    }
    next = steps_[at(part)]->next;
  }
  return path;
}

std::vector<CauseLink> CauseChains::of(int resource) const {
  constexpr std::ptrdiff_t kLinksAtEachEnd = 8;
  std::vector<int> path = path_from(resource);
  const std::ptrdiff_t omitted = std::ssize(path) - 2 * kLinksAtEachEnd;
  if (omitted > 1) {
    path.erase(path.begin() + kLinksAtEachEnd, path.end() - kLinksAtEachEnd);
  }
  std::vector<CauseLink> chain;
  for (const int part : path) {
    chain.push_back({part, state_.resource(part).id, steps_[at(part)]->text});
    if (!will_run(part)) {
      for (const model::FailedOperation* failed : failures_[at(part)]) {
        std::ranges::move(failure_lines(state_, *failed, reports_),
                          std::back_inserter(chain.back().failures));
      }
    }
  }
  if (omitted > 1) {
    chain[kLinksAtEachEnd - 1].text += formatted(" The next {} causes are omitted.", omitted);
  }
  return chain;
}

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/explain.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/report/plan/decision_text.h"
#include "core/report/plan/reason_text.h"
#include "core/report/plan/score_text.h"
#include "core/report/plan/waits.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/status_text.h"
#include "core/scheduler/schedule.h"

namespace mainstay::report {
namespace {

using model::ClusterState;
using model::Resource;
using scheduler::at;
using scheduler::Placement;
using scheduler::ScoreReason;

std::string signed_score(int score) {
  return (score > 0 ? "+" : "") + score_text(score);
}

std::string sentence(const ClusterState& state, const ScoreReason& reason) {
  return signed_score(reason.score) + " " + phrase(state, reason) + ".";
}

std::string names(const ClusterState& state, const std::vector<int>& nodes) {
  std::string text;
  for (const int node : nodes) {
    text += (text.empty() ? "" : " and ") + state.nodes[at(node)].name;
  }
  return text;
}

/// What is so where the cluster does nothing, to be read after where the resource is.
std::string decide(const ClusterState& state, const Resource& resource, const Explanation& e,
                   bool managed) {
  if (!managed) {
    return ". The cluster takes no action on it, " + obstacle(state, resource) + ".";
  }
  if (!e.now.empty() && !e.then.empty()) {
    return e.now == e.then && e.tie_break.empty() ? ", which is the best node for it." : ".";
  }
  if (!e.then.empty()) {
    return ". It could run on " + e.then + ", but a resource that must start first is not running.";
  }
  return resource.target_role == model::Role::stopped ? ", because its target-role is Stopped."
                                                      : ", and no node is eligible to run it.";
}

void collect_primitives(const ClusterState& state, int index, std::vector<int>& into) {
  const Resource& resource = state.resources[at(index)];
  if (resource.variant == model::Variant::primitive) {
    into.push_back(index);
  }
  for (const int child : resource.children) {
    collect_primitives(state, child, into);
  }
}

/// "It stays promoted. Its promotion score is 10."
std::string decide_role(const Explanation& e) {
  const std::string stays = e.role_now != e.role_then ? ""
                            : e.role_now == model::role_text(model::Role::promoted)
                                ? "It stays promoted. "
                                : "It stays unpromoted. ";
  return stays + "Its promotion score is " + e.promotion_score + ".";
}

using ReasonsByResource = std::vector<std::vector<const ScoreReason*>>;

/// The sentences for each node. What bans a clone from a node bans its instances, and what they
/// hold.
std::vector<Strings> reasons_by_node(const ClusterState& state, const Placement& placement,
                                     int index, const ReasonsByResource& all) {
  std::vector<const ScoreReason*> reasons = all[at(index)];
  for (int up = state.resource(index).parent; up >= 0; up = state.resource(up).parent) {
    if (state.resource(up).variant == model::Variant::clone) {
      std::ranges::copy_if(all[at(up)], std::back_inserter(reasons), [](const ScoreReason* reason) {
        return reason->score <= -model::kInfinity;
      });
    }
  }
  std::ranges::sort(reasons);  // They point into the trace, so this restores its order.
  std::vector<Strings> sentences(state.nodes.size());
  for (const ScoreReason* reason : reasons) {
    const std::string text = sentence(state, *reason);
    for (int node = reason->node; reason->concerns(node); ++node) {
      Strings& known = sentences[at(node)];
      if ((reason->resource == index || placement.weights[at(reason->resource)][node].score < 0) &&
          std::ranges::find(known, text) == known.end()) {
        known.push_back(text);
      }
    }
  }
  return sentences;
}

Explanation explain_one(const ClusterState& state, int index,
                        const scheduler::PlacementTrace& trace, const ReasonsByResource& reasons,
                        const std::string& changes) {
  const Placement& placement = trace.placement;
  const Resource& resource = state.resources[at(index)];
  Explanation out;
  out.resource = resource.id;
  out.now = names(state, resource.running_on);
  const int node = placement.node[at(index)];
  out.then = node < 0 ? "" : state.nodes[at(node)].name;
  const bool managed = placement.managed[at(index)] != 0;
  out.tie_break = managed ? tie_break_text(state, trace, index) : "";
  out.decision =
      out.resource + (out.now.empty() ? " is stopped" : " runs on " + out.now) +
      (managed && !changes.empty() ? "." + changes : decide(state, resource, out, managed));
  if (const int instance = promotable_instance(state, index); instance >= 0 && node >= 0) {
    out.role_now = model::role_text(resource.role);
    out.role_then = model::role_text(placement.role[at(index)]);
    out.promotion_score = score_text(placement.promotion[at(instance)]);
  }
  std::vector<Strings> sentences = reasons_by_node(state, placement, index, reasons);
  for (std::size_t i = 0; i < state.nodes.size(); ++i) {
    const scheduler::Weight weight = placement.weights[at(index)][static_cast<int>(i)];
    if (state.nodes[i].of_bundle && !weight.allowed) {
      continue;
    }
    NodeVerdict verdict;
    verdict.node = state.nodes[i].name;
    verdict.score = weight.score;
    verdict.allowed = weight.allowed;
    if (const std::string trouble = condition(state.nodes[i]); !trouble.empty()) {
      verdict.condition = "It " + trouble + ".";
    }
    verdict.reasons = std::move(sentences[i]);
    out.nodes.push_back(std::move(verdict));
  }
  std::stable_sort(out.nodes.begin(), out.nodes.end(),
                   [](const NodeVerdict& a, const NodeVerdict& b) { return a.score > b.score; });
  return out;
}

/// The sites of an anonymous clone belong to the instance on their node, or to the stopped ones.
Strings healing_of(const ClusterState& state, const HealingSites& sites, const Resource& resource) {
  Strings lines;
  for (int node = 0; !sites.empty() && node < std::ssize(state.nodes); ++node) {
    const healing::Site* const site = site_of(sites, resource, node);
    if (site != nullptr && (resource.unique || resource.running_on.empty() ||
                            std::ranges::count(resource.running_on, node) > 0)) {
      std::ranges::move(healing_lines(state, *site), std::back_inserter(lines));
    }
  }
  return lines;
}

/// A chain of one link would only repeat the scores.
std::string causes_text(const std::vector<CauseLink>& causes) {
  if (causes.size() < 2) {
    return "";
  }
  std::string text = "  Chain of causes:\n";
  for (std::size_t i = 0; i + 1 < causes.size(); ++i) {
    text += formatted("    {}. {}\n", i + 1, causes[i].text);
  }
  text += "  Root cause: " + causes.back().text + "\n";
  for (const std::string& line : causes.back().failures) {
    text += "    " + line + "\n";
  }
  return text;
}

}  // namespace

Result<std::vector<Explanation>> explain(const ClusterState& state, const std::string& id,
                                         const model::PrivateAttributes& reports,
                                         const model::ClusterStatus* cluster) {
  std::vector<int> primitives;
  for (std::size_t i = 0; i < state.resources.size(); ++i) {
    const Resource& resource = state.resources[i];
    if (resource.id == id ||
        (resource.base == id && resource.variant == model::Variant::primitive)) {
      collect_primitives(state, static_cast<int>(i), primitives);
    }
  }
  if (primitives.empty()) {
    return fail(Errc::not_found, "bundle/clone/group/resource '" + id + "' does not exist");
  }
  scheduler::PlacementTrace trace;
  const model::TransitionGraph graph = scheduler::schedule_possible(state, &trace);
  const DecisionText words(state, state, trace);
  const CauseChains chains(state, graph, trace, reports);
  ReasonsByResource reasons(state.resources.size());
  for (const ScoreReason& reason : trace.reasons) {
    reasons[at(reason.resource)].push_back(&reason);
  }
  std::multimap<std::string_view, const model::Decision*> decisions;
  for (const model::Decision& decision : graph.decisions) {
    decisions.emplace(decision.subject, &decision);
  }
  const HealingSites sites = healing::find_sites(state);
  std::vector<Explanation> out;
  out.reserve(primitives.size());
  for (const int index : primitives) {
    std::string changes;
    for (auto [each, end] = decisions.equal_range(state.resource(index).id); each != end; ++each) {
      changes += " " + words.sentence(*each->second);
    }
    out.push_back(explain_one(state, index, trace, reasons, changes));
    out.back().causes = chains.of(index);
    out.back().healing = healing_of(state, sites, state.resource(index));
    if (cluster != nullptr) {
      out.back().waits = waits_of(state, graph, *cluster, index);
    }
    for (const model::FailedOperation& failed : state.failed_operations) {
      if (failed.resource == index) {
        std::ranges::move(failure_lines(state, failed, reports),
                          std::back_inserter(out.back().failures));
      }
    }
  }
  return out;
}

std::string explanation_text(const std::vector<Explanation>& explanations) {
  std::string text;
  for (const Explanation& one : explanations) {
    text += one.decision + "\n";
    if (!one.promotion_score.empty()) {
      text += "  " + decide_role(one) + "\n";
    }
    text += one.waits.empty() ? "" : "  Waiting for:\n    " + join(one.waits, "\n    ") + "\n";
    text += one.healing.empty() ? "" : "  " + join(one.healing, "\n  ") + "\n";
    text += one.tie_break.empty() ? "" : "  Tie-break: " + one.tie_break + ".\n";
    text += causes_text(one.causes);
    for (const NodeVerdict& node : one.nodes) {
      text += formatted("  {}: {}\n", node.node,
                        node.allowed ? "score " + score_text(node.score)
                                     : "not allowed (no location constraint enables this node)");
      if (!node.condition.empty()) {
        text += "    " + node.condition + "\n";
      }
      for (const std::string& reason : node.reasons) {
        text += "    " + reason + "\n";
      }
    }
    text += one.failures.empty() ? "" : "  Failed actions:\n";
    for (const std::string& line : one.failures) {
      text += "    " + line + "\n";
    }
  }
  return text;
}

std::string explanation_json(const std::vector<Explanation>& explanations) {
  OrderedJson json = OrderedJson::array();
  for (const Explanation& one : explanations) {
    OrderedJson nodes = OrderedJson::array();
    for (const NodeVerdict& node : one.nodes) {
      nodes.push_back({{"node", node.node},
                       {"allowed", node.allowed},
                       {"score", score_text(node.score)},
                       {"condition", node.condition},
                       {"reasons", node.reasons}});
    }
    OrderedJson causes = OrderedJson::array();
    for (const CauseLink& link : one.causes) {
      causes.push_back(
          {{"resource", link.resource}, {"text", link.text}, {"failures", link.failures}});
    }
    json.push_back({{"resource", one.resource},
                    {"now", one.now},
                    {"then", one.then},
                    {"role_now", one.role_now},
                    {"role_then", one.role_then},
                    {"promotion_score", one.promotion_score},
                    {"decision", one.decision},
                    {"failures", one.failures},
                    {"tie_break", one.tie_break},
                    {"causes", causes},
                    {"waits", one.waits},
                    {"healing", one.healing},
                    {"nodes", nodes}});
  }
  return to_document(json);
}

}  // namespace mainstay::report

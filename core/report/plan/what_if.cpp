// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/what_if.h"

#include <algorithm>
#include <iterator>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/cib_edit/cib_index.h"
#include "core/forecast/forecast.h"
#include "core/forecast/prediction.h"
#include "core/healing/sites.h"
#include "core/report/plan/decision_text.h"
#include "core/report/plan/outline.h"
#include "core/report/plan/score_text.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

using scheduler::at;

/// A ban that self-healing has kept gives way when its resource has no other node.
Strings later_retries(const model::ClusterState& state, pugi::xml_node cib, LocalTime now) {
  if (std::ranges::none_of(healing::find_sites(state), &healing::Site::is_deferred)) {
    return {};
  }
  auto copy = cib::Document::parse(cib_edit::xml_text(cib), "the planned CIB");
  Strings lines = copy ? forecast::settle(*copy, {}, now).value_or({}).retries : Strings();
  for (std::string& line : lines) {
    line = formatted("Self-healing would then try {} again.", line);
  }
  return lines;
}

}  // namespace

Result<std::string> plan_text(const model::ClusterState& before, pugi::xml_node cib,
                              LocalTime now) {
  scheduler::PlacementTrace trace{scheduler::PlacementTrace::Detail::current_nodes};
  const auto next = forecast::predict(cib, now, &trace);
  if (!next) {
    return next.error();
  }
  const DecisionText words(before, next->state, trace);
  const Strings retries = later_retries(next->state, cib, now);
  return outline_text(outline_of(next->state, next->graph, words), next->fencing_faults) +
         join(retries, "\n") + (retries.empty() ? "" : "\n");
}

Result<std::string> plan_json(const model::ClusterState& before, pugi::xml_node cib,
                              LocalTime now) {
  scheduler::PlacementTrace trace{scheduler::PlacementTrace::Detail::current_nodes};
  auto next = forecast::predict(cib, now, &trace);
  if (!next) {
    return next.error();
  }
  Strings& warnings = next->graph.warnings;
  warnings.insert(warnings.end(), next->fencing_faults.begin(), next->fencing_faults.end());
  std::ranges::move(later_retries(next->state, cib, now), std::back_inserter(warnings));
  return graph_json(before, next->state, next->graph, trace, false);
}

Result<std::string> plan_of_change(const cib::Document& cib, const cib::Change& change,
                                   LocalTime now) {
  const auto before = scheduler::read_cluster_state(cib.root(), now);
  cib::Document changed = cib;
  if (const Status applied = changed.apply(change, {}, now.utc); !applied || !before) {
    return applied ? before.error() : applied.error();
  }
  pugi::xml_document copy;
  return plan_text(*before, copy.append_copy(changed.root()), now);
}

std::string graph_json(const model::ClusterState& before, const model::ClusterState& state,
                       const model::TransitionGraph& graph, const scheduler::PlacementTrace& trace,
                       bool with_scores) {
  const DecisionText words(before, state, trace);
  OrderedJson decisions = OrderedJson::array();
  for (const model::Decision& decision : graph.decisions) {
    decisions.push_back({{"resource", decision.subject},
                         {"verb", verb_text(decision.verb)},
                         {"details", details_text(decision)},
                         {"reason", model::summary_text(decision.reason)},
                         {"blocked", decision.blocked},
                         {"text", words.sentence(decision)}});
  }
  OrderedJson actions = OrderedJson::array();
  for (const model::GraphAction& action : graph.actions) {
    actions.push_back({{"id", action.id},
                       {"task", action.task.name()},
                       {"resource", action.resource},
                       {"node", action.node},
                       {"interval_ms", action.interval.count()},
                       {"runnable", action.runnable},
                       {"reason", model::summary_text(action.reason)},
                       {"inputs", action.inputs}});
  }
  OrderedJson json = {{"decisions", decisions}, {"actions", actions}, {"warnings", graph.warnings}};
  add_outline(json, outline_of(state, graph, words));
  if (with_scores) {
    OrderedJson& scores = json["scores"] = OrderedJson::array();
    for (const scheduler::ScoreLine& line : trace.lines) {
      scores.push_back({{"resource", state.resources[at(line.resource)].id},
                        {"node", line.node < 0 ? "" : state.nodes[at(line.node)].name},
                        {"promotion", line.stage == scheduler::ScoreLine::Stage::promotion},
                        {"score", score_text(line.score)}});
    }
  }
  return to_document(json);
}

}  // namespace mainstay::report

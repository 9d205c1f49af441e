// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/change_plan.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/json.h"
#include "core/cib/digest.h"
#include "core/forecast/health.h"
#include "core/forecast/prediction.h"
#include "core/report/config/verify.h"
#include "core/report/name_list.h"
#include "core/report/plan/decision_text.h"
#include "core/report/plan/outline.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

Strings fencing_findings(const model::ClusterState& state) {
  Strings findings;
  if (!state.options.fencing_enabled) {
    findings.emplace_back(
        "fencing is disabled: after a node is lost, a resource can be active on multiple nodes");
  } else if (state.options.lacks_fencing()) {
    findings.emplace_back(
        "fencing is enabled but no fence device is configured, so no resource can start");
  }
  return findings;
}

/// The findings of `verify` without their prefixes and line numbers.
Strings findings_of(const cib::Document& cib, const Result<model::ClusterState>& state) {
  constexpr std::string_view kSource = "cib";
  Strings findings;
  for (const std::string& line : verify_state(cib, std::string(kSource), state).lines) {
    if (state->options.lacks_fencing() && line.starts_with("(unpack_resources) \terror")) {
      continue;  // crm_verify needs four lines for it.
    }
    std::string_view text = std::string_view(line).substr(line.find(": ") + 2);
    if (text.starts_with(kSource) && text.substr(kSource.size()).starts_with(':')) {
      text.remove_prefix(text.find(": ") + 2);
    }
    findings.emplace_back(text);
  }
  return findings;
}

/// Adds the findings that only `changed` has, unless the command has warned of them itself.
void add_new_findings(Strings& warnings, const Strings& changed, const Strings& original) {
  const std::set<std::string_view> known(original.begin(), original.end());
  const Strings own = warnings;
  for (const std::string& finding : changed) {
    const std::string_view fact = std::string_view(finding).substr(0, finding.find("; "));
    const auto repeats = [&](const std::string& warning) { return warning.contains(fact); };
    if (!known.contains(finding) && std::ranges::none_of(own, repeats)) {
      warnings.push_back(finding);
    }
  }
}

/// The services that only the change degrades. Large clusters are not simulated for this.
Strings new_degradations(const cib::Document& cib, const cib::Document& changed,
                         const model::ClusterState& before, LocalTime now) {
  const forecast::Health after = forecast::health_when_settled({changed, before, now});
  const Strings degraded = forecast::services_in(after, forecast::Condition::degraded);
  forecast::Health current =
      degraded.empty() ? forecast::Health() : forecast::health_when_settled({cib, before, now});
  std::map<std::string, Strings> by_reason;
  for (const std::string& id : degraded) {
    // The agent of a new resource has not set its promotion scores yet.
    if (current.contains(id) && current[id].condition() == forecast::Condition::up) {
      by_reason[forecast::degradation_text(after.at(id))].push_back(id);
    }
  }
  Strings warnings;
  for (const auto& [reason, ids] : by_reason) {
    warnings.push_back(formatted("afterwards, {}{} {}", ids.size() > 1 ? "each of " : "",
                                 listed_names(ids), reason));
  }
  return warnings;
}

void list_subjects(ChangePlan& plan, const PlanOutline& outline) {
  for (const PlanStep& step : outline.steps) {
    const bool stops = step.decision.verb == model::Decision::Verb::stop;
    if (stops || step.impact < Impact::redundancy) {
      std::ranges::copy(step.subjects, std::back_inserter(plan.interrupted));
    }
    if (!stops && !step.decision.blocked && !step.decision.is_about_node()) {
      std::ranges::copy(step.subjects, std::back_inserter(plan.started));
    }
  }
}

}  // namespace

Result<ChangePlan> plan_change(const cib::Document& cib, const cib_edit::CibChange& change,
                               LocalTime now, const forecast::Assumptions& events) {
  cib::Document changed = cib;
  if (const Status applied = changed.apply(change.edits, {}, now.utc); !applied) {
    return applied.error();
  }
  return plan_applied_change(cib, changed, change, now, events);
}

Result<ChangePlan> plan_applied_change(const cib::Document& cib, const cib::Document& changed,
                                       const cib_edit::CibChange& change, LocalTime now,
                                       const forecast::Assumptions& events) {
  pugi::xml_document copy;
  const bool assumes = events != forecast::Assumptions{};
  const pugi::xml_node root = assumes ? copy.append_copy(changed.root()) : changed.root();
  if (const Status assumed = assumes ? forecast::assume(root, events) : Done{}; !assumed) {
    return assumed.error();
  }
  const auto before = scheduler::read_cluster_state(cib.root(), now);
  scheduler::PlacementTrace trace{scheduler::PlacementTrace::Detail::current_nodes};
  auto next = before ? forecast::predict(root, now, &trace) : before.error();
  if (!next) {
    return next.error();
  }
  const Result<model::ClusterState> after = std::move(next->state);
  const model::TransitionGraph& graph = next->graph;
  Strings warnings = std::move(next->fencing_faults);
  std::ranges::copy(cib_edit::as_sentences(change.warnings), std::back_inserter(warnings));
  add_new_findings(warnings, fencing_findings(*after), fencing_findings(*before));
  if (const Strings findings = change.edits.empty() ? Strings() : findings_of(changed, after);
      !findings.empty()) {
    add_new_findings(warnings, findings, findings_of(cib, before));
  }
  if (!change.edits.empty()) {
    std::ranges::copy(new_degradations(cib, changed, *before, now), std::back_inserter(warnings));
  }
  const DecisionText words(*before, *after, trace);
  Strings sentences;
  std::string decisions;
  for (const model::Decision& decision : graph.decisions) {
    sentences.push_back(words.sentence(decision));
    decisions +=
        formatted("{} {} {}\n", decision.subject, verb_text(decision.verb), details_text(decision));
  }
  OrderedJson actions = OrderedJson::array();
  for (const model::GraphAction& action : graph.actions) {
    if (action.runnable && !action.resource.empty()) {
      actions.push_back(
          {{"resource", action.resource}, {"task", action.task.name()}, {"node", action.node}});
    }
  }
  ChangePlan plan;
  plan.digest = cib::md5_hex(decisions);
  OrderedJson json = {{"version", configuration_version(cib)},
                      {"plan", plan.digest},
                      {"sentences", sentences},
                      {"actions", actions},
                      {"warnings", warnings}};
  const PlanOutline outline = outline_of(*after, graph, words);
  add_outline(json, outline);
  list_subjects(plan, outline);
  plan.json = to_document(json);
  plan.text = outline_text(outline, warnings);
  return plan;
}

std::string configuration_version(const cib::Document& cib) {
  const cib::Version version = cib.version();
  return formatted("{}.{}", version.admin_epoch, version.epoch);
}

std::string what_changed(const cib::Document& cib) {
  return formatted("{} changed the configuration at {} (the current version is {})",
                   cib.attribute("update-user"), cib.attribute("cib-last-written"),
                   configuration_version(cib));
}

}  // namespace mainstay::report

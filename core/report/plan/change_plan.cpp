// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/change_plan.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/json.h"
#include "core/cib/digest.h"
#include "core/report/plan/decision_text.h"
#include "core/report/plan/fencing_faults.h"
#include "core/report/plan/fencing_forecast.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"

namespace mainstay::report {
namespace {

/// The faults of fencing, including its absence.
Strings fencing_risks(const cib::Document& cib, const model::ClusterState& state) {
  if (!state.options.fencing_enabled) {
    return {
        "fencing is disabled: after a node is lost, a resource can be active on multiple nodes"};
  }
  return state.options.lacks_fencing()
             ? Strings{"fencing is enabled but no fence device is configured, so no resource can start"}
             : fencing_faults(cib, state);
}

}  // namespace

Result<ChangePlan> plan_change(const cib::Document& cib, const cib_edit::CibChange& change,
                               LocalTime now, const Assumptions& events) {
  cib::Document changed = cib;
  if (const Status applied = changed.apply(change.edits, {}, now.utc); !applied) {
    return applied.error();
  }
  pugi::xml_document copy;
  const pugi::xml_node root = copy.append_copy(changed.root());
  if (const Status assumed = assume(root, events); !assumed) {
    return assumed.error();
  }
  const auto before = scheduler::read_cluster_state(cib.root(), now);
  const auto after = scheduler::read_cluster_state(root, now);
  if (!before || !after) {
    return before ? after.error() : before.error();
  }
  scheduler::PlacementTrace trace;
  model::TransitionGraph graph = scheduler::schedule_possible(*after, &trace);
  Strings all_warnings = apply_fencing_forecast(graph, root, *after);
  Strings warnings = cib_edit::as_sentences(change.warnings);
  const Strings known_risks = fencing_risks(cib, *before);
  for (const std::string& risk : fencing_risks(changed, *after)) {
    if (std::ranges::find(known_risks, risk) == known_risks.end()) {
      warnings.push_back(risk);
    }
  }
  all_warnings.insert(all_warnings.end(), warnings.begin(), warnings.end());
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
          {{"resource", action.resource}, {"task", action.task}, {"node", action.node}});
    }
  }
  ChangePlan plan;
  plan.digest = cib::md5_hex(decisions);
  plan.json = to_document({{"version", configuration_version(cib)},
                           {"plan", plan.digest},
                           {"sentences", sentences},
                           {"actions", actions},
                           {"warnings", all_warnings}});
  plan.text = plan_text(*before, root, now).value_or("");
  for (const std::string& warning : warnings) {  // plan_text() has those of the forecast.
    plan.text += "Warning: " + warning + "\n";
  }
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

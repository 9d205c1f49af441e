// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/procedure_advice.h"

#include <map>
#include <set>
#include <string>

#include "core/base/format.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/report/name_list.h"

namespace mainstay::report {
namespace {

namespace procedure = cib_edit::procedure;

/// The nodes or resources on which each procedure has left a mark.
using Marks = std::map<std::string, std::set<std::string>>;

std::string value_in(const model::Values& values, const char* name) {
  const auto found = values.find(name);
  return found == values.end() ? "" : found->second;
}

std::string pausing_procedure(const model::Resource& resource) {
  const std::string mark = value_in(resource.meta, cib_edit::kPauseMark);
  return mark.empty()
             ? ""
             : cib_edit::PauseState{value_in(resource.meta, "target-role"), mark}.procedure();
}

Marks marks_of_nodes(const model::ClusterState& state) {
  Marks marks;
  for (const model::NodeState& node : state.nodes) {
    if (node.attributes.contains(cib_edit::kDrillAttribute)) {
      marks[procedure::kDrill].insert(node.name);
    }
    if (node.attributes.contains(cib_edit::kRebootAttribute)) {
      marks[procedure::kRollingReboot].insert(node.name);
    }
  }
  return marks;
}

Marks pauses_of_resources(const model::ClusterState& state) {
  Marks marks;
  for (const model::Resource& resource : state.resources) {
    if (const std::string name = pausing_procedure(resource);
        !name.empty() &&
        (resource.parent < 0 || pausing_procedure(state.resource(resource.parent)) != name)) {
      marks[name].insert(resource.base);
    }
  }
  return marks;
}

Marks temporary_constraints(const model::ClusterState& state) {
  Marks marks;
  for (const model::LocationConstraint& location : state.locations) {
    const bool moves = location.id.ends_with(cib_edit::kMoveSuffix);
    if (location.resource >= 0 && (moves || location.id.ends_with(cib_edit::kRestartSuffix))) {
      marks[moves ? procedure::kMove : procedure::kRestart].insert(
          state.resource(location.resource).base);
    }
  }
  return marks;
}

Advice about_nodes(const std::string& name, const Strings& nodes) {
  if (name == procedure::kDrill) {
    return {
        formatted("A drill on {} has failed or was interrupted. To restore the previous state, run",
                  nodes.front()),
        {"drill", "restore"}};
  }
  return {
      formatted("A rolling reboot has failed or was interrupted, and has not finished {}. To end "
                "it, use --abort. To continue it, run",
                listed_names(nodes)),
      {"cluster", "rolling-reboot", "--resume"}};
}

Advice about_pauses(const std::string& name, const Strings& resources) {
  Strings command = {"resource", "enable"};
  command.insert(command.end(), resources.begin(), resources.end());
  return {
      formatted("The command '{}' has failed or was interrupted, and has left {} disabled. {}",
                name, listed_names(resources),
                name == procedure::kRestart ? "To finish it, run"
                                            : "To continue, repeat the command. To undo it, run"),
      command};
}

Advice about_constraints(const std::string& name, const Strings& resources) {
  return {
      formatted("The command '{}' was interrupted, and has left a temporary constraint on {}. To "
                "remove it, run",
                name, listed_names(resources)),
      {"resource", "clear", resources.front()}};
}

}  // namespace

Advice unfinished_advice(const ProcedureRecord& record) {
  return {formatted("The command '{}' was started on {} and has not finished. If it is no longer "
                    "running, continue it with",
                    record.subject, record.node),
          record.command};
}

std::vector<Advice> procedure_advice(const StatusView& view) {
  std::vector<Advice> all;
  if (const auto& record = view.unfinished) {
    all.push_back(cib_edit::may_be_running(view.cluster, procedure::kHostChange)
                      ? Advice{formatted("The command '{}' is in progress on {}", record->subject,
                                         record->node),
                               {},
                               false}
                      : unfinished_advice(*record));
  }
  const auto add = [&](const Marks& marks,
                       Advice (*if_interrupted)(const std::string&, const Strings&)) {
    for (const auto& [name, marked] : marks) {
      const Strings subjects(marked.begin(), marked.end());
      all.push_back(cib_edit::may_be_running(view.cluster, name)
                        ? Advice{formatted("The command '{}' is in progress for {}", name,
                                           listed_names(subjects)),
                                 {},
                                 false}
                        : if_interrupted(name, subjects));
    }
  };
  add(marks_of_nodes(view.state), about_nodes);
  add(pauses_of_resources(view.state), about_pauses);
  add(temporary_constraints(view.state), about_constraints);
  return all;
}

}  // namespace mainstay::report

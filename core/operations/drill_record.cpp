// SPDX-License-Identifier: Apache-2.0
#include "core/operations/drill_record.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/history.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::operations {
namespace {

using cib_edit::CibChange;
using cib_edit::kDrillAttribute;

/// The record of a release that spells the standby as cib_edit::kProcedureStandby.
constexpr const char* kOwnStandbyRecord = "standby own";

/// The end of a drill must not fail because of what an administrator has set meanwhile.
Result<CibChange> set_on_node(const cib::Document& cib, const std::string& node,
                              const Options& values) {
  auto change = cib_edit::assign_attributes(
      cib, {cib_edit::AttributePlace::Section::nodes, node, ""}, values);
  if (change) {
    std::erase_if(change->assigned, [](const auto& each) { return each.value.empty(); });
  }
  return change;
}

CibChange without_drill_constraints(const cib::Document& cib) {
  CibChange change;
  for (const pugi::xml_node each : cib_edit::section(cib, "constraints").children("rsc_location")) {
    if (cib_edit::id_of(each).starts_with(kDrillConstraintPrefix)) {
      cib_edit::remove_element(change.edits, each);
    }
  }
  return change;
}

/// Clone instances return by themselves, so only groups, primitives and promoted roles need one.
CibChange return_constraints(const cib::Document& cib, const model::ClusterState& state,
                             const forecast::Providers& before) {
  forecast::Providers current = forecast::providers_of(state);
  CibChange change;
  cib_edit::FreshIds ids(cib);
  for (const auto& [service, nodes] : before) {
    const int index =
        nodes.size() == 1 && current[service] != nodes ? state.find_resource(service.resource) : -1;
    if (index < 0 || (!service.is_promoted_role &&
                      state.resource(state.top_of(index)).variant == model::Variant::clone)) {
      continue;
    }
    pugi::xml_document scratch;
    pugi::xml_node constraint = scratch.append_child("rsc_location");
    constraint.append_attribute("id") = ids.next(kDrillConstraintPrefix + service.resource).c_str();
    constraint.append_attribute("rsc") = service.resource.c_str();
    if (service.is_promoted_role) {
      constraint.append_attribute("role") = "Promoted";
    }
    constraint.append_attribute("node") = nodes.front().c_str();
    constraint.append_attribute("score") = "INFINITY";
    cib_edit::append_to_section(change.edits, cib, "constraints", constraint);
  }
  return change;
}

Result<forecast::Forecast> settle_after(cib::Document& cib, const CibChange& change,
                                        LocalTime now) {
  const Status applied = cib.apply(change.edits, {}, now.utc);
  return applied ? forecast::settle(cib, {}, now) : applied.error();
}

}  // namespace

const char* fault_name(Fault fault) {
  return fault == Fault::resource ? "resource" : fault == Fault::standby ? "standby" : "fence";
}

std::optional<DrillTarget> drill_record(const cib::Document& cib) {
  for (const std::string& node : cib_edit::node_names(cib)) {
    const std::string value = cib_edit::permanent_attribute(cib, node, kDrillAttribute);
    std::string_view rest = value;
    const std::string_view name = take_until(rest, ' ');
    for (const Fault fault : {Fault::resource, Fault::standby, Fault::fence}) {
      if (name == fault_name(fault)) {
        return DrillTarget{fault, node, fault == Fault::resource ? std::string(rest) : ""};
      }
    }
  }
  return std::nullopt;
}

Result<CibChange> begin_drill(const cib::Document& cib, const DrillTarget& target) {
  Options values = {{kDrillAttribute, fault_name(target.fault)}};
  if (target.fault == Fault::resource) {
    values[kDrillAttribute] += " " + target.resource;
  } else if (target.fault == Fault::standby) {
    values = {{kDrillAttribute, kOwnStandbyRecord}, {"standby", cib_edit::kProcedureStandby}};
  }
  return set_on_node(cib, target.node, values);
}

Result<CibChange> end_fault(const cib::Document& cib, const model::ClusterState& state,
                            const DrillTarget& target) {
  if (target.fault == Fault::standby) {
    const bool is_confirmed =
        cib_edit::permanent_attribute(cib, target.node, kDrillAttribute) == kOwnStandbyRecord &&
        cib_edit::permanent_attribute(cib, target.node, "standby") != cib_edit::kProcedureStandby;
    return is_confirmed ? CibChange{} : set_on_node(cib, target.node, {{"standby", ""}});
  }
  if (target.fault == Fault::fence || !cib_edit::find_resource(cib, target.resource)) {
    return CibChange{};
  }
  const bool is_recorded =
      std::ranges::any_of(state.failed_operations, [&](const model::FailedOperation& failed) {
        return failed.resource >= 0 && state.resource(failed.resource).base == target.resource;
      });
  return cib_edit::forget_history(cib, {target.resource, target.node},
                                  is_recorded ? cib_edit::Forget::failures : cib_edit::Forget::all,
                                  /*strict=*/true);
}

Result<CibChange> clear_failed_probes(const cib::Document& cib, const model::ClusterState& state,
                                      const std::string& node) {
  const bool has_any =
      std::ranges::any_of(state.failed_operations, [&](const model::FailedOperation& failed) {
        return failed.node == state.find_node(node) && failed.task == "monitor" &&
               failed.interval == Duration{0};
      });
  return has_any ? cib_edit::forget_history(
                       cib, {.node = node, .operation = "monitor", .interval = Duration{0}},
                       cib_edit::Forget::failures)
                 : CibChange{};
}

Result<CibChange> fail_back(const cib::Document& cib, const forecast::Providers& before,
                            LocalTime now) {
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  if (!state) {
    return state.error();
  }
  CibChange change = return_constraints(cib, *state, before);
  if (change.edits.empty()) {
    return change;
  }
  cib::Document future = cib;
  const auto moved = settle_after(future, change, now);
  auto freed = moved ? settle_after(future, without_drill_constraints(future), now) : moved;
  if (!freed) {
    return freed.error();
  }
  // Agents change their promotion scores after a role change, which no simulation can predict.
  const bool stays = std::ranges::all_of(moved->after, [&](const auto& entry) {
    return entry.first.is_promoted_role || freed->after[entry.first] == entry.second;
  });
  return stays && moved->lost.empty() ? change : CibChange{};
}

Result<CibChange> end_drill(const cib::Document& cib) {
  CibChange change = without_drill_constraints(cib);
  if (const auto record = drill_record(cib)) {
    const auto removal = set_on_node(cib, record->node, {{kDrillAttribute, ""}});
    if (!removal) {
      return removal.error();
    }
    change.edits.insert(change.edits.end(), removal->edits.begin(), removal->edits.end());
  }
  return change;
}

}  // namespace mainstay::operations

// SPDX-License-Identifier: Apache-2.0
#include "core/operations/reboot_steps.h"

#include <algorithm>
#include <array>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/forecast/health.h"
#include "core/operations/drill_record.h"

namespace mainstay::operations {
namespace {

using cib_edit::kRebootAttribute;

constexpr std::size_t kMaxAcceptedDegraded = 100;
constexpr std::array kStageNames = {"pending", "draining", "rebooting", "restoring", "done"};

const char* stage_name(RebootStage stage) {
  return kStageNames.at(static_cast<std::size_t>(stage));
}

/// "rebooting force keep-standby boot=ID down=Web down=VIP degraded=Db,Web own-standby".
std::string record_value(const RebootRecord& record) {
  if (record.stage == RebootStage::done) {
    return "";
  }
  std::string value =
      formatted("{}{}{}{}", stage_name(record.stage), record.is_forced ? " force" : "",
                record.keeps_standby ? " keep-standby" : "",
                record.boot_id.empty() ? "" : " boot=" + record.boot_id);
  for (const std::string& service : record.accepted_down) {
    value += " down=" + service;
  }
  if (record.accepted_degraded) {
    value += " degraded=" + join(*record.accepted_degraded, ",");
  }
  return value + (record.has_own_standby ? " own-standby" : "");
}

/// A value that is missing or has no known stage gives RebootStage::done.
RebootRecord stored_record(const cib::Document& cib, const std::string& node) {
  const std::string value = cib_edit::permanent_attribute(cib, node, kRebootAttribute);
  std::string_view rest = value;
  const auto* const stage =
      std::find(kStageNames.begin(), kStageNames.end() - 1, take_until(rest, ' '));
  RebootRecord record{node, static_cast<RebootStage>(stage - kStageNames.begin())};
  while (!rest.empty()) {
    std::string_view word = take_until(rest, ' ');
    const std::string_view name = take_until(word, '=');
    record.is_forced = record.is_forced || name == "force";
    record.keeps_standby = record.keeps_standby || name == "keep-standby";
    record.has_own_standby = record.has_own_standby || name == "own-standby";
    if (name == "degraded") {
      for (record.accepted_degraded.emplace(); !word.empty();) {
        record.accepted_degraded->emplace_back(take_until(word, ','));
      }
    } else if (name == "boot") {
      record.boot_id = word;
    } else if (name == "down") {
      record.accepted_down.emplace_back(word);
    }
  }
  return record;
}

bool holds_standby(RebootStage stage) {
  return stage == RebootStage::draining || stage == RebootStage::rebooting;
}

std::string why_not_drained(const forecast::Situation& cluster, const model::NodeState& node) {
  const model::ClusterState& state = cluster.state;
  if (!node.online) {
    return "the node is offline. Start it, or name only the other nodes";
  }
  if (!state.options.have_quorum || cluster.loses_quorum_without(node.name)) {
    return "the other nodes would have no quorum. Start the nodes that are offline";
  }
  if (drill_record(cluster.cib)) {
    return "a drill is running or was interrupted. Wait for it, or run 'mainstay drill restore'";
  }
  if (const auto unclean = std::ranges::find(state.nodes, true, &model::NodeState::unclean);
      unclean != state.nodes.end()) {
    return formatted("{} is unclean. Wait until it is fenced", unclean->name);
  }
  const bool has_unmanaged = std::ranges::any_of(
      node.running, [&state](int resource) { return !state.resource(resource).managed; });
  return state.options.maintenance_mode || node.maintenance || has_unmanaged
             ? "the cluster cannot move resources that are unmanaged or in maintenance mode. Let "
               "the cluster manage them again"
             : "";
}

}  // namespace

std::vector<RebootRecord> reboot_records(const cib::Document& cib, const std::string& local_node) {
  std::vector<RebootRecord> records;
  for (const std::string& node : cib_edit::node_names(cib)) {
    if (RebootRecord record = stored_record(cib, node); record.stage != RebootStage::done) {
      records.push_back(std::move(record));
    }
  }
  std::ranges::stable_sort(records, {}, [&local_node](const RebootRecord& record) {
    return std::pair(record.stage == RebootStage::pending, record.node == local_node);
  });
  return records;
}

Result<cib_edit::CibChange> store_records(const cib::Document& cib,
                                          const std::vector<RebootRecord>& records) {
  cib_edit::CibChange all;
  for (const RebootRecord& record : records) {
    const RebootRecord old = stored_record(cib, record.node);
    Options values = {{kRebootAttribute, record_value(record)}};
    const bool is_confirmed =
        old.has_own_standby &&
        cib_edit::permanent_attribute(cib, record.node, "standby") != cib_edit::kProcedureStandby;
    if (record.stage == RebootStage::draining) {
      values["standby"] = record.has_own_standby ? cib_edit::kProcedureStandby : "on";
    } else if (holds_standby(old.stage) && !holds_standby(record.stage) && !old.keeps_standby &&
               !is_confirmed) {
      values["standby"] = "";
    }
    const auto change = cib_edit::assign_attributes(
        cib, {cib_edit::AttributePlace::Section::nodes, record.node, ""}, values);
    if (!change) {
      return change.error();
    }
    all.edits.insert(all.edits.end(), change->edits.begin(), change->edits.end());
    if (record.stage == RebootStage::draining) {  // Its end must not fail.
      all.assigned.append_range(change->assigned);
    }
  }
  return all;
}

Result<RebootPlan> plan_reboot(const forecast::Situation& cluster, const RebootRecord& record) {
  const model::NodeState* const node = forecast::node_named(cluster.state, record.node);
  if (node == nullptr) {
    return cib_edit::no_such_node(record.node);
  }
  RebootPlan plan{record};
  plan.obstacle = why_not_drained(cluster, *node);
  const auto result = forecast::settle_copy(cluster.cib, {.standby = record.node}, cluster.now);
  if (!result) {
    return result.error();
  }
  if (const auto broken = forecast::relied_on(cluster.broken, result->after);
      plan.obstacle.empty() && !broken.empty() && !record.is_forced) {
    plan.obstacle = forecast::promotion_refusal_text(broken);
  }
  if (plan.obstacle.empty() && !result->lost.empty() && !record.is_forced) {
    plan.obstacle = formatted("no other node can run {}. Use --force to accept their downtime",
                              forecast::short_list(result->lost));
  }
  plan.actions = result->actions;
  plan.record.keeps_standby = node->standby;
  plan.record.has_own_standby = !node->standby;
  if (Strings degraded = services_in(forecast::health_of(cluster), forecast::Condition::degraded);
      degraded.size() <= kMaxAcceptedDegraded) {
    plan.record.accepted_degraded = std::move(degraded);
  }
  plan.record.accepted_down = forecast::services_down(result->after);
  return plan;
}

Strings unexpectedly_down(const model::ClusterState& state, const RebootRecord& record) {
  const std::set<std::string> accepted(record.accepted_down.begin(), record.accepted_down.end());
  Strings down = forecast::services_down(forecast::providers_of(state));
  std::erase_if(down, [&accepted](const std::string& name) { return accepted.contains(name); });
  return down;
}

Strings failed_on(const model::ClusterState& state, const std::string& node) {
  std::set<std::string> names;
  for (const model::FailedOperation& failed : state.failed_operations) {
    if (failed.resource >= 0 && failed.node == state.find_node(node)) {
      names.insert(state.resource(failed.resource).base);
    }
  }
  return {names.begin(), names.end()};
}

std::string reboot_text(const std::vector<RebootPlan>& plans, bool has_stopped) {
  std::string text;
  for (const auto& [record, actions, obstacle] : plans) {
    text += formatted("{}: {}{}\n", printable(record.node), stage_name(record.stage),
                      record.keeps_standby ? " (stays in standby)" : "");
    if (!obstacle.empty()) {
      text += formatted("  Refused: {}\n", printable(obstacle));
    } else if (!actions.empty()) {
      text += formatted("  Expected actions: {}\n", printable(forecast::short_list(actions)));
    }
  }
  if (has_stopped) {
    text +=
        "The rolling reboot has failed or was interrupted. Continue it with --resume, or end it "
        "with --abort.\n";
  }
  return plans.empty() ? "No rolling reboot is in progress.\n" : text;
}

std::string reboot_json(const std::vector<RebootPlan>& plans, bool has_stopped) {
  OrderedJson nodes = OrderedJson::array();
  for (const auto& [record, actions, obstacle] : plans) {
    nodes.push_back({{"node", record.node},
                     {"stage", stage_name(record.stage)},
                     {"stays_in_standby", record.keeps_standby},
                     {"expected_actions", actions},
                     {"refusal", obstacle}});
  }
  return to_document({{"nodes", nodes}, {"stopped", has_stopped}});
}

}  // namespace mainstay::operations

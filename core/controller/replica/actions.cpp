// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/actions.h"

#include <algorithm>

#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/cib/node_state.h"
#include "core/cib/unfinished.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"
#include "core/model/setback.h"

namespace mainstay::controller {
namespace {

/// A probe leaves no pending entry, which would stand for a result that does not exist yet. A
/// chained monitor may never run.
bool leaves_pending_entry(const DispatchedAction& action) {
  const auto wanted = action.meta.find("record-pending");
  return !is_probe(action) && !is_chained(action) &&
         (wanted == action.meta.end() || wanted->second != "false");
}

/// False after a timeout, which leaves the outcome unknown.
bool has_agent_failed(const OperationResult& result) {
  return result.status == model::OperationStatus::done && result.rc != model::kOcfOk;
}

}  // namespace

bool awaits_start(const DispatchedAction& action, const InFlight& in_flight) {
  return is_chained(action) && in_flight.contains(std::string(meta_of(action, kAfterStart)));
}

bool Actions::has_any_on(const std::string& node) const {
  return std::ranges::any_of(in_flight_,
                             [&](const auto& entry) { return entry.second.node == node; });
}

void Actions::begin(const DispatchedAction& action, WallTime sent) {
  if (is_reload(action.task)) {
    cib::keep_role(cib_.document(), action.node, action.resource);
  }
  evidence_.note_arrival(action);
  add(action);
  record_pending(action, sent);
}

void Actions::record_pending(const DispatchedAction& action, WallTime sent) {
  if (action.resource.empty() || action.task == Task::cancel || !leaves_pending_entry(action)) {
    return;
  }
  cib::OperationRecord record = pending_record(action);
  record.last_rc_change = sent;
  cib::record_operation(cib_.document(), record);
}

bool Actions::end(const OperationResult& result, WallTime sent) {
  in_flight_.erase(result.action.key);
  cib_.advance();
  if (is_handed_back(result)) {
    return false;
  }
  if (result.status == model::OperationStatus::cancelled) {
    cib::forget_operation(cib_.document(), result.action.node, result.action.resource,
                          result.action.task.name(), result.action.interval);
    return false;
  }
  // A connection moves with its migrate_from. Without that, this entry would cause a fencing.
  if (result.action.task == Task::migrate_to && is_of_connection(result.action)) {
    return false;
  }
  cib::OperationRecord record = record_of(result.action);
  record.rc = result.rc;
  record.op_status = static_cast<int>(result.status);
  record.call_id = result.call_id;
  record.exit_reason = result.exit_reason;
  record.last_rc_change = sent;
  record.exec_time = result.took;
  record.queue_time = result.queued;
  record.watched = result.watched;
  record.kinds = result.kinds;
  cib::record_operation(cib_.document(), record);
  evidence_.note_arrival(result.action);
  if (!has_agent_failed(result)) {
    evidence_.note_late_arrival(result.action);
  }
  record_outage(result);
  if (is_expected(result)) {
    return true;
  }
  record_failure(result, sent);
  if (result.action.task == Task::start) {
    cib::forget_promoted_monitors(cib_.document(), result.action.node, result.action.resource);
  }
  return true;
}

/// A stop or a failure does not end an outage. The DC then checks the node.
void Actions::record_outage(const OperationResult& result) {
  const DispatchedAction& action = result.action;
  if (action.task != Task::start && action.task != Task::monitor) {
    return;
  }
  cib::Document& document = cib_.document();
  const std::string attribute = model::outage_attribute(action.resource);
  const bool works =
      is_expected(result, model::kOcfOk) || is_expected(result, model::kOcfRunningPromoted);
  // Only a recurring monitor can report that an impaired resource works again.
  const bool is_followed = action.interval > Duration{0};
  if (result.failure_kind == model::FailureKind::outage ||
      (result.failure_kind == model::FailureKind::impaired && is_followed)) {
    cib::set_transient_attribute(document, action.node, attribute, outage_text(result));
  } else if (works && result.failure_kind == model::FailureKind::ordinary &&
             cib::transient_attribute(document, action.node, attribute)) {
    cib::set_transient_attribute(document, action.node, attribute, std::nullopt);
    cib::clear_failures(document, action.node, action.resource, model::kNodeCheckTask,
                        std::nullopt);
  }
}

void Actions::record_failure(const OperationResult& result, WallTime sent) {
  const DispatchedAction& action = result.action;
  const bool counted = action.interval > Duration{0} || action.task == Task::promote ||
                       action.task == Task::demote || action.task == Task::start ||
                       action.task == Task::stop;
  if (!counted) {
    return;
  }
  if (action.on_fail == "ignore") {  // shown, not counted
    cib::set_transient_attribute(cib_.document(), action.node,
                                 cib::last_failure_name(cib::failure_key(
                                     action.resource, action.task.name(), action.interval)),
                                 std::to_string(to_unix_seconds(sent)));
    return;
  }
  if (result.watched) {
    cib::set_transient_attribute(cib_.document(), action.node,
                                 model::early_failure_attribute(action.resource),
                                 std::to_string(to_unix_seconds(sent)));
  }
  const bool fatal_start =
      action.task == Task::start && cib_.settings().cluster().start_failure_is_fatal;
  cib::count_failure(cib_.document(), action.node, action.resource, action.task.name(),
                     action.interval, sent, fatal_start || action.task == Task::stop);
}

void Actions::end(const OperationCancelled& cancelled) {
  in_flight_.erase(cancelled.key);
  cib::forget_operation(cib_.document(), cancelled.node, cancelled.resource, cancelled.operation,
                        cancelled.interval);
}

void Actions::drop_monitors_after(const std::string& key) {
  std::erase_if(in_flight_,
                [&](const auto& entry) { return meta_of(entry.second, kAfterStart) == key; });
}

void Actions::drop_all_on(const std::string& node) {
  std::erase_if(in_flight_, [&](const auto& entry) {
    if (entry.second.node != node) {
      return false;
    }
    evidence_.note_late_arrival(entry.second);
    return true;
  });
}

/// The history may lack these actions, because of record-pending or a refresh.
void Actions::abandon_all_on(const std::string& node) {
  for (const auto& [key, action] : in_flight_) {
    if (action.node == node && is_unrecorded(cib_.document(), action)) {
      cib::record_operation(cib_.document(), pending_record(action));
    }
  }
  drop_all_on(node);
}

/// Monitors change nothing, so their results are not needed. The next session cancels those that
/// the history lacks.
void Actions::take_as_absent(const std::string& node) {
  std::erase_if(in_flight_, [&](const auto& entry) {
    const DispatchedAction& action = entry.second;
    if (action.node != node || (action.task != Task::monitor && action.task != Task::cancel)) {
      return false;
    }
    if (!is_probe(action)) {
      cib::forget_operation(cib_.document(), node, action.resource, "monitor", action.interval);
    }
    return true;
  });
  cib::set_absent(cib_.document(), node, true);
  cib_.advance();
}

void Actions::check(Invariants& invariants, const NodeFilter& accepts_actions) const {
  for (const auto& [key, action] : in_flight_) {
    invariants.require(key == action.key, "an action in flight is listed under its key", key);
    invariants.require(accepts_actions(action.node),
                       "an action is in flight only on a member or an active remote node",
                       action.node);
  }
}

}  // namespace mainstay::controller

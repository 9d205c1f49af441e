// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/operation_records.h"

#include "core/base/printable.h"
#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/cib/unfinished.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {

bool is_expected(const OperationResult& result, int expected_rc) {
  const bool degraded =
      (result.rc == model::kOcfDegraded && expected_rc == model::kOcfOk) ||
      (result.rc == model::kOcfDegradedPromoted && expected_rc == model::kOcfRunningPromoted);
  return result.status == model::OperationStatus::done && (result.rc == expected_rc || degraded);
}

bool is_expected(const OperationResult& result) {
  return is_expected(result, cib::expected_rc(result.action.key));
}

bool has_found_active(const OperationResult& result) {
  return result.action.task == Task::monitor && result.action.interval == Duration{0} &&
         (is_expected(result, model::kOcfOk) || is_expected(result, model::kOcfRunningPromoted));
}

bool is_handed_back(const OperationResult& result) {
  return result.status == model::OperationStatus::cancelled && is_chained(result.action);
}

OperationResult as_intact(OperationResult impaired) {
  const bool is_promoted = cib::expected_rc(impaired.action.key) == model::kOcfRunningPromoted;
  impaired.rc = is_promoted ? model::kOcfRunningPromoted : model::kOcfOk;
  return impaired;
}

std::string outage_text(const OperationResult& failure) {
  constexpr std::size_t kMaxText = 300;
  return failure.exit_reason.empty() ? model::exit_code_text(failure.rc)
                                     : printable(failure.exit_reason.substr(0, kMaxText));
}

bool forgets_history(const DispatchedAction& action) {
  return action.task == Task::lrm_delete || action.task == Task::remove;
}

bool only_changes_status(const DispatchedAction& action) {
  return action.task == Task::clear_failcount || forgets_history(action);
}

cib::OperationRecord record_of(const DispatchedAction& action) {
  cib::OperationRecord record;
  record.node = action.node;
  record.resource = action.resource;
  record.agent = action.agent;
  record.operation = action.task.name();
  record.interval = action.interval;
  record.transition_key = action.key;
  record.parameters = action.parameters;
  record.timeout = action.timeout;
  record.meta = action.meta;
  return record;
}

cib::OperationRecord pending_record(const DispatchedAction& action) {
  cib::OperationRecord record = record_of(action);
  record.rc = model::kOcfUnknown;
  record.op_status = model::kOpPending;
  record.call_id = -1;
  return record;
}

bool is_unrecorded(const cib::Document& document, const DispatchedAction& action) {
  return changes_state(action.task) && !is_of_connection(action) &&
         !cib::is_recorded(document, action.node, action.resource, action.key);
}

}  // namespace mainstay::controller

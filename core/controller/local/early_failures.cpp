// SPDX-License-Identifier: Apache-2.0
#include "core/controller/local/early_failures.h"

#include "core/base/format.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {

void EarlyFailures::note(const OperationResult& result, TimePoint now) {
  const DispatchedAction& action = result.action;
  if (action.task == Task::start && is_expected(result)) {
    Series& series = series_[action.resource];
    series.is_running = true;
    series.changed = now;
    return;
  }
  note_running(action.resource, now);
  const auto found = series_.find(action.resource);
  if (found == series_.end()) {
    return;
  }
  Series& series = found->second;
  // A probe follows a cleanup, which promises a fresh attempt.
  if (is_probe(action) || (action.task == Task::stop && series.is_running)) {
    series_.erase(found);
  } else if (action.task == Task::stop) {
    series.changed = now;
  } else if (action.task == Task::monitor && series.is_running && !is_expected(result) &&
             result.status == model::OperationStatus::done &&
             result.failure_kind != model::FailureKind::impaired) {
    ++series.failures;
    series.is_running = false;
    series.reason =
        result.exit_reason.empty() ? model::exit_code_text(result.rc) : result.exit_reason;
  }
}

void EarlyFailures::note_running(std::string_view resource, TimePoint now) {
  const auto found = series_.find(resource);
  if (found != series_.end() && found->second.is_running &&
      now >= found->second.changed + kHoldTime) {
    series_.erase(found);
  }
}

std::optional<std::string> EarlyFailures::refusal(const DispatchedAction& action, TimePoint now) {
  // After a longer pause, the start is no part of the recovery.
  constexpr Duration kLongestRecovery{30'000};
  const auto found = action.task == Task::start ? series_.find(action.resource) : series_.end();
  // Another on-fail could fence the node or require an administrator, for a start that never ran.
  if (found == series_.end() || found->second.failures < kLimit ||
      now > found->second.changed + kLongestRecovery ||
      (!action.on_fail.empty() && action.on_fail != "restart")) {
    return std::nullopt;
  }
  const Series series = std::move(series_.extract(found).mapped());
  return formatted("it failed just after each of its last {} starts: {}", series.failures,
                   series.reason);
}

}  // namespace mainstay::controller

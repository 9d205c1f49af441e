// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/counters.h"

#include "core/metrics/exposition.h"
#include "core/model/operation_codes.h"

namespace mainstay::metrics {
namespace {

constexpr std::array<int, 10> kBounds{1, 2, 5, 10, 20, 30, 60, 120, 300, 600};  // seconds

std::string result_of(const model::ResourceEvent& event) {
  return event.status == model::OperationStatus::done
             ? model::exit_code_text(event.rc)
             : model::status_code_text(static_cast<int>(event.status));
}

}  // namespace

void Counters::count(const model::ClusterEvent& event, TimePoint now) {
  if (const auto* result = std::get_if<model::ResourceEvent>(&event)) {
    count_result(*result, now);
  } else if (const auto* fencing = std::get_if<model::FencingEvent>(&event)) {
    ++fencings_[fencing->succeeded ? "succeeded" : "failed"];
  } else if (std::holds_alternative<model::NodeEvent>(event)) {
    ++host_changes_;
  }
}

/// A failed resource has recovered with the first good result that shows it running.
void Counters::count_result(const model::ResourceEvent& event, TimePoint now) {
  const bool recurring = event.interval > Duration{0};
  if (!recurring && event.task == "monitor") {
    return;
  }
  if (model::is_failure(event)) {
    const std::tuple key{event.resource, event.task, result_of(event)};
    if (failures_.size() < kMaxRows || failures_.contains(key)) {
      ++failures_[key];
    }
    if (failing_.size() < kMaxRows) {
      failing_.emplace(event.resource, now);
    }
    return;
  }
  const auto failing = failing_.find(event.resource);
  if (failing == failing_.end() || (!recurring && event.task != "start")) {
    return;
  }
  const double seconds = std::chrono::duration<double>(now - failing->second).count();
  failing_.erase(failing);
  if (recoveries_.size() >= kMaxRows && !recoveries_.contains(event.resource)) {
    return;
  }
  Recoveries& recoveries = recoveries_[event.resource];
  for (std::size_t i = 0; i < kBounds.size(); ++i) {
    recoveries.within[i] += seconds <= kBounds[i] ? 1 : 0;
  }
  ++recoveries.all;
  recoveries.seconds += seconds;
}

std::string Counters::text() const {
  Exposition out;
  out.begin("mainstay_failures_total", "counter",
            "Number of failed resource operations in the cluster; a cleanup does not reset it");
  for (const auto& [key, count] : failures_) {
    const auto& [resource, operation, result] = key;
    out.add({{"operation", operation}, {"resource", resource}, {"result", result}},
            static_cast<double>(count));
  }
  out.begin("mainstay_recovery_duration_seconds", "histogram",
            "Time from the first failure of a resource until it is running again");
  for (const auto& [resource, recoveries] : recoveries_) {
    for (std::size_t i = 0; i < kBounds.size(); ++i) {
      out.add("_bucket", {{"resource", resource}, {"le", std::to_string(kBounds[i])}},
              static_cast<double>(recoveries.within[i]));
    }
    const auto all = static_cast<double>(recoveries.all);
    out.add("_bucket", {{"resource", resource}, {"le", "+Inf"}}, all);
    out.add("_sum", {{"resource", resource}}, recoveries.seconds);
    out.add("_count", {{"resource", resource}}, all);
  }
  out.begin("mainstay_fencings_total", "counter",
            "Number of completed fencing operations, by result");
  for (const auto& [result, count] : fencings_) {
    out.add({{"result", result}}, static_cast<double>(count));
  }
  out.begin("mainstay_membership_changes_total", "counter",
            "Number of times that a node joined or left the cluster");
  out.add(static_cast<double>(host_changes_));
  return out.text();
}

}  // namespace mainstay::metrics

// SPDX-License-Identifier: Apache-2.0
// Turns agent reports into updates of private node attributes, at a limited rate and number.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/executor/executor.h"
#include "core/executor/timer_service.h"
#include "core/model/agent_report.h"

namespace mainstay::executor {

class ReportPublisher {
 public:
  /// Of each kind. The oldest report is withdrawn first. Agents need the node's other attributes.
  static constexpr std::size_t kMaxReports = 64;

  /// `publish` is called from the reactor.
  ReportPublisher(TimerService& timers, Executor::AttributeListener publish)
      : timers_(timers), publish_(std::move(publish)) {}
  ~ReportPublisher();
  ReportPublisher(const ReportPublisher&) = delete;
  ReportPublisher& operator=(const ReportPublisher&) = delete;

  /// Replaces the report of the same kind and subject. Withdrawing an unknown one does nothing.
  void set(const model::AgentReport& report);

 private:
  void queue(const model::AgentReport& report);

  TimerService& timers_;
  Executor::AttributeListener publish_;
  std::map<model::AgentReport::Kind, std::deque<std::string>> subjects_;  // the oldest first
  std::map<std::string, model::AttributeUpdate> pending_;                 // by name
  std::optional<timer::TimerId> timer_;
};

}  // namespace mainstay::executor

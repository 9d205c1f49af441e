// SPDX-License-Identifier: Apache-2.0
// Turns agent reports into updates of private node attributes, at a limited rate and number.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <utility>

#include "core/executor/executor.h"
#include "core/model/agent_report.h"
#include "core/os/loop.h"

namespace mainstay::executor {

class ReportPublisher {
 public:
  /// Of each kind. The oldest report is withdrawn first. Agents need the node's other attributes.
  static constexpr std::size_t kMaxReports = 64;

  /// `publish` is called from the reactor.
  ReportPublisher(os::Loop& loop, Executor::AttributeListener publish)
      : timer_(loop), publish_(std::move(publish)) {}

  /// Replaces the report of the same kind and subject. Withdrawing an unknown one does nothing.
  void set(const model::AgentReport& report);

 private:
  void queue(const model::AgentReport& report);

  os::Timer timer_;
  Executor::AttributeListener publish_;
  std::map<model::AgentReport::Kind, std::deque<std::string>> subjects_;  // the oldest first
  std::map<std::string, model::AttributeUpdate> pending_;                 // by name
};

}  // namespace mainstay::executor

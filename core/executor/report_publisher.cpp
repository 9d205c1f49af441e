// SPDX-License-Identifier: Apache-2.0
#include "core/executor/report_publisher.h"

namespace mainstay::executor {
namespace {

/// Every update is a message to all nodes, and a plugin may report progress in a tight loop.
constexpr Duration kBatchDelay{200};

}  // namespace

void ReportPublisher::set(const model::AgentReport& report) {
  std::deque<std::string>& subjects = subjects_[report.kind];
  if (std::erase(subjects, report.subject) == 0 && report.lines.empty()) {
    return;
  }
  if (!report.lines.empty()) {
    subjects.push_back(report.subject);
  }
  if (subjects.size() > kMaxReports) {
    queue({report.kind, subjects.front(), {}});
    subjects.pop_front();
  }
  queue(report);
}

void ReportPublisher::queue(const model::AgentReport& report) {
  const model::AttributeUpdate update = model::to_attribute(report);
  const bool is_first = pending_.empty();
  pending_[update.name] = update;
  if (is_first) {
    timer_.after(kBatchDelay, [this] {
      for (const auto& [name, pending] : std::exchange(pending_, {})) {
        publish_(pending);
      }
    });
  }
}

}  // namespace mainstay::executor

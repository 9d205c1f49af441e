// SPDX-License-Identifier: Apache-2.0
// Keeps an action from overlapping with an interrupted action of the same resource.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <unordered_map>

#include "core/executor/host/action_record.h"
#include "core/executor/host/action_runner.h"

namespace mainstay::executor::host {

/// Marks the processes of each action, and records the mark until the action has completed. A
/// record that the next action finds therefore belongs to an action that timed out, was killed or
/// lost its agent host. The next action first kills those processes, and fails if they do not exit.
/// The processes that a completed action leaves are services, and are never signalled.
///
/// Fence agents are exempt, because nothing may delay fencing.
class ExclusiveRunner final : public ActionRunner {
 public:
  enum class Agents : std::uint8_t { plugin, scripts };

  /// `runner` must outlive this. With an empty `directory`, actions are only passed on.
  ExclusiveRunner(ActionRunner& runner, std::string directory, Agents agents);
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override {
    take_quiet(resource, false);
    runner_.unwatch(resource);
  }

 private:
  /// Whether this recurring action can skip the system call that looks for a record.
  bool take_quiet(const std::string& resource, bool recurs);
  /// Waits for at most half of the frame's timeout, and deducts the wait from it.
  Status end_interrupted(const ActionRecord& record, executor::RunFrame& frame) const;
  executor::EndedFrame run_recorded(executor::RunFrame&& frame, const ActionLink& link);

  ActionRunner& runner_;
  std::string directory_;
  Agents agents_;
  ProcessId self_;
  pid_t session_;
  std::mutex mutex_;
  /// True for a resource whose last action here was a recurring monitor that ran no program.
  std::unordered_map<std::string, bool> is_quiet_;
};

}  // namespace mainstay::executor::host

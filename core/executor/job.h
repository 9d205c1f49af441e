// SPDX-License-Identifier: Apache-2.0
// An action on its way through the executor.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/executor/executor.h"
#include "core/timer/timer_wheel.h"

namespace mainstay::executor {

struct Job {
  Job(model::ActionRequest what, Completion then, TimePoint now)
      : request(std::move(what)), done(std::move(then)), submitted(now) {}

  bool is_recurring() const { return request.interval > Duration{0}; }

  model::ActionRequest request;
  model::AgentName agent;  ///< as the cluster calls it; the request's is who serves it
  std::optional<model::ActionRequest> asked;  ///< where what runs here was started otherwise
  Completion done;
  std::string host;              ///< plugin file, "" for scripts
  std::string slot;              ///< whose process: the host's own, or one for this resource alone
  model::ActionOutcome outcome;  ///< its note from the beginning, the rest at the end
  TimePoint submitted;
  std::optional<TimePoint> started;  ///< of the current attempt
  timer::TimerId timer;
  int attempts = 0;
  int process_group = 0;
  /// Set while a partial plugin has the monitor, with a shorter timeout.
  std::optional<Duration> script_timeout;
  std::optional<std::string> assistant;  ///< the slot of the partial plugin that has answered
  bool assistant_watches = false;
  std::vector<std::string> output;   ///< the agent's last error lines
  std::vector<std::string> details;  ///< see model::AgentDetails
  /// The notifications that wait for the end of this action.
  std::vector<std::shared_ptr<Job>> followers;
  std::size_t awaited = 0;   ///< the number of actions that have this one among their followers
  bool interrupted = false;  ///< it was cancelled while it ran, so its result is discarded
  bool is_turn = false;      ///< see AgentExecutor::take_turn()
  bool abandoned = false;    ///< see Executor::abandon()
  bool routed = false;
  bool timed_out = false;
  bool aborted = false;  ///< it must not act any more, so it is not tried again
  bool suspect = false;  ///< its host died while it was one of several: it runs alone now
};

using JobPtr = std::shared_ptr<Job>;

}  // namespace mainstay::executor

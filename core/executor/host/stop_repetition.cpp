// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/stop_repetition.h"

#include <algorithm>
#include <thread>

namespace mainstay::executor::host {

agent::ActionResult with_repeated_stop(const agent::AgentCall& call, const agent::LogSink& log,
                                       const std::function<agent::ActionResult()>& attempt) {
  using Clock = std::chrono::steady_clock;
  using std::chrono::milliseconds;
  constexpr milliseconds kLongestPause{1'000};
  constexpr milliseconds kReserve{1'000};  // The result must arrive before the host is killed.
  // Only the scheduler sets on_node. A stop by a command or by a test costs no node.
  if (call.action != "stop" || !call.meta.contains("on_node")) {
    return attempt();
  }
  std::string logged;
  for (milliseconds pause{50};; pause = std::min(2 * pause, kLongestPause)) {
    const Clock::time_point begin = Clock::now();
    agent::ActionResult result = attempt();
    const Clock::time_point end = Clock::now();
    if (result.code != agent::OcfExitCode::err_generic ||
        result.kind == agent::FailureKind::final ||
        end + pause + (end - begin) + kReserve > call.deadline) {
      return result;
    }
    if (std::string line = "repeating the stop, which has failed: " + result.reason;
        line != logged) {
      log(agent::LogSeverity::warning, line);
      logged = std::move(line);
    }
    std::this_thread::sleep_for(pause);
  }
}

}  // namespace mainstay::executor::host

// SPDX-License-Identifier: Apache-2.0
#include "core/client/outcome.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/client/change_wait.h"
#include "core/forecast/steadiness.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

/// The cluster treats a failure within this time as one of the start.
constexpr Duration kHoldTime{2'500};
constexpr Duration kLongestElection{60'000};
constexpr int kMostFailures = 20;

}  // namespace

Status await_lasting_outcome(const Invocation& invocation, Duration limit, const Awaited& awaited) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point begin = Clock::now();
  const auto until = [](Clock::time_point end) {
    return std::max(std::chrono::ceil<Duration>(end - Clock::now()), Duration{0});
  };
  std::string processes;
  std::string seen;
  Clock::time_point hold_end = begin;
  for (int changes = 0; changes <= kMostFailures;) {
    const auto at = awaited.load_when_idle(std::max(until(begin + limit), Duration{1'000}));
    const auto state = at ? scheduler::read_cluster_state(at->cib.root(), at->now) : at.error();
    if (!state) {
      return state.error();
    }
    const Status verdict = awaited.judge(*at, *state);
    const forecast::Steadiness now = forecast::steadiness_of(*state, awaited.started);
    if (std::exchange(processes, now.processes) != now.processes) {
      hold_end = Clock::now() + kHoldTime;
      ++changes;
    }
    const Duration wait = verdict              ? (processes.empty() ? Duration{0} : until(hold_end))
                          : now.awaits_primary ? until(begin + kLongestElection)
                                               : Duration{0};
    if (std::min(wait, until(begin + limit)) == Duration{0}) {
      return verdict;
    }
    await_status_change(invocation.socket, seen, std::min(wait, until(begin + limit)), -1);
  }
  return fail(Errc::conflict,
              "the resources keep failing after their starts. See 'mainstay status'");
}

}  // namespace mainstay::cli

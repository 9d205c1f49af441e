// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/network/outage.h"

#include <algorithm>
#include <thread>

namespace mainstay::network {

void await_network(const agent::ActionContext& context, const std::function<bool()>& is_ready) {
  // The kernel does not announce every route that returns with its link, so this polls.
  constexpr std::chrono::milliseconds kPollInterval{50};
  using Clock = agent::ActionContext::Clock;
  const auto until =
      std::min(Clock::now() + kOutageGrace, context.deadline() - context.timeout() / 2);
  while (!is_ready() && Clock::now() < until) {
    std::this_thread::sleep_for(kPollInterval);
  }
}

agent::ActionResult after_the_address(const agent::ActionContext& context,
                                      agent::ActionResult result) {
  constexpr std::chrono::milliseconds kDelay{250};
  const bool has_failed =
      result.code != agent::OcfExitCode::success && result.code != agent::OcfExitCode::declined;
  if (has_failed && context.interval().count() > 0) {
    std::this_thread::sleep_for(std::min(kDelay, context.timeout() / 2));
  }
  return result;
}

}  // namespace mainstay::network

// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/verdict.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::conformance {
namespace {

// An allocator may retain this much. A leak exceeds it after enough monitors.
constexpr long kToleratedKib = 256;

bool contains(const std::vector<int>& codes, int code) {
  return std::find(codes.begin(), codes.end(), code) != codes.end();
}

std::string reason_text(const Answer& answer) {
  return answer.reason.empty() ? "" : formatted(" ({})", answer.reason);
}

}  // namespace

Verdict judge(const Check& check, const std::vector<Answer>& answers) {
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const Answer& answer = answers[i];
    const Step& step = check.steps[i];
    if (answer.timed_out) {
      return {Outcome::failed,
              formatted("{} timed out after {} ms", step.action, step.timeout.count())};
    }
    if (!answer.fault.empty()) {
      return {Outcome::failed, formatted("{}: {}", step.action, answer.fault)};
    }
    if (contains(check.undecided, answer.exit_code)) {
      return {Outcome::left_out, check.otherwise.empty()
                                     ? formatted("{} returned exit code {}{}", step.action,
                                                 answer.exit_code, reason_text(answer))
                                     : check.otherwise};
    }
    if (!contains(check.accepted, answer.exit_code)) {
      std::vector<std::string> accepted;
      for (const int code : check.accepted) {
        accepted.push_back(std::to_string(code));
      }
      return {Outcome::failed,
              formatted("{} returned exit code {}{} instead of {}", step.action, answer.exit_code,
                        reason_text(answer), join(accepted, " or "))};
    }
  }
  return {};
}

Verdict judge_growth(const Use& before, const Use& after, long repeated) {
  std::vector<std::string> grown;
  if (after.descriptors > before.descriptors) {
    grown.push_back(
        formatted("open descriptors from {} to {}", before.descriptors, after.descriptors));
  }
  if (after.threads > before.threads) {
    grown.push_back(formatted("threads from {} to {}", before.threads, after.threads));
  }
  if (after.memory_kib - before.memory_kib > kToleratedKib) {
    grown.push_back(formatted("memory from {} to {} KiB", before.memory_kib, after.memory_kib));
  }
  if (grown.empty()) {
    return {};
  }
  return {Outcome::failed, formatted("the agent host's usage grew during {} monitors: {}", repeated,
                                     join(grown, ", "))};
}

Verdict judge_remains(const Use& use) {
  if (use.zombies.empty()) {
    return {};
  }
  return {Outcome::failed,
          formatted("zombie processes: {}. Wait for each process that an action starts, or start "
                    "the server so that it is not a child of the agent host",
                    join(use.zombies, ", "))};
}

}  // namespace mainstay::conformance

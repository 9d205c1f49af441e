// SPDX-License-Identifier: Apache-2.0
// The course of one agent action, which is decided when the action begins.
#pragma once

#include <functional>
#include <utility>

#include "core/model/operation.h"

namespace mainstay::generated {

struct AgentRun {
  AgentRun(int exit_code, Duration took, std::function<void()> effect = {})
      : on_completion(std::move(effect)) {
    outcome.exit_code = exit_code;
    outcome.took = took;
  }

  static AgentRun failed(model::OperationStatus status, int exit_code, Duration took) {
    AgentRun run(exit_code, took);
    run.outcome.status = status;
    return run;
  }

  model::ActionOutcome outcome;
  /// Does not run if the daemon dies first, because its agent hosts die with it.
  std::function<void()> on_completion;
};

}  // namespace mainstay::generated

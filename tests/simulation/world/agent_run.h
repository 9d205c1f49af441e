// SPDX-License-Identifier: Apache-2.0
// The course of one agent action, which is decided when the action begins.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "core/model/attribute.h"
#include "core/model/operation.h"

namespace mainstay::simulation {

/// What an agent can ask of the process that runs it.
class AgentContext {
 public:
  virtual ~AgentContext() = default;
  virtual void set_attribute(const model::AttributeUpdate& update) = 0;
  /// The callback does not run if the process dies first.
  virtual void during_action(Duration delay, std::function<void()> callback) = 0;
};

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
  std::vector<std::string> details;  ///< See model::AgentDetails.
  /// Does not run if the agent host dies first.
  std::function<void()> on_completion;
};

}  // namespace mainstay::simulation

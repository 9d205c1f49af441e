// SPDX-License-Identifier: Apache-2.0
// TCP and HTTP health checks of any resource, by the meta attribute health-check-url.
#pragma once

#include <string>

#include "core/executor/host/action_runner.h"

namespace mainstay::executor::host {

/// Runs the check after the agent has reported success. A start waits until the check passes. A
/// recurring monitor fails if the check fails. Both share the action's timeout with the agent.
class HealthCheckRunner final : public ActionRunner {
 public:
  /// `runner` must outlive this.
  explicit HealthCheckRunner(ActionRunner& runner) : runner_(runner) {}
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override { runner_.unwatch(resource); }

 private:
  ActionRunner& runner_;
};

}  // namespace mainstay::executor::host

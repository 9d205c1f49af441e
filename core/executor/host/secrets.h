// SPDX-License-Identifier: Apache-2.0
// Parameters that are not in the configuration: "lrm://" stands for a file on each node that only
// root reads, as Pacemaker's cibsecret writes it.
#pragma once

#include <string>

#include "core/executor/host/action_runner.h"

namespace mainstay::executor::host {

/// Puts the secrets in and lets another one run the action. Without them nothing is run, but for a
/// stop: it seldom needs them, and what is not stopped must be fenced.
class SecretsRunner final : public ActionRunner {
 public:
  /// Files are DIRECTORY/RESOURCE/PARAMETER. `runner` must outlive this.
  SecretsRunner(ActionRunner& runner, std::string directory)
      : runner_(runner), directory_(std::move(directory)) {}
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override { runner_.unwatch(resource); }

 private:
  ActionRunner& runner_;
  std::string directory_;
};

}  // namespace mainstay::executor::host

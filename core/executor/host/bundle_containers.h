// SPDX-License-Identifier: Apache-2.0
// Makes the container of a bundle run mainstay-remoted with the replica's own key.
#pragma once

#include <string>

#include "core/executor/host/action_runner.h"

namespace mainstay::executor::host {

/// The scheduler gives a container Pacemaker's parameters, which mount the cluster's secret, so
/// that digests match Pacemaker's. For a start, this runner replaces that mount with those of
/// replica_runtime.h. The start fails if it cannot. All other actions pass unchanged.
class BundleRunner final : public ActionRunner {
 public:
  /// `runner` must outlive this.
  explicit BundleRunner(ActionRunner& runner) : runner_(runner) {}
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override { runner_.unwatch(resource); }

 private:
  ActionRunner& runner_;
};

}  // namespace mainstay::executor::host

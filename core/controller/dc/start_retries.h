// SPDX-License-Identifier: Apache-2.0
// An event makes the cluster restart a resource within milliseconds, when the cause of its failure
// may still last. Pacemaker would have tried up to one monitor interval later. A start that fails
// within that time therefore bans its node only while the resource runs elsewhere.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/controller/context/context.h"
#include "core/model/setback.h"

namespace mainstay::controller {

class StartRetries {
 public:
  /// For a resource without a pending action. Clears such failures when a pause has passed that
  /// grows up to the monitor interval. Returns when it must be called again.
  std::optional<TimePoint> review(Context& node, const model::Setback& setback);
  /// Drops what has no effect any more.
  void prune(TimePoint now);

 private:
  struct Backoff {
    Duration pause{0};  ///< before the last retry
    std::optional<TimePoint> due;
    TimePoint expires;
  };

  std::map<std::string, Backoff> backoffs_;
};

}  // namespace mainstay::controller

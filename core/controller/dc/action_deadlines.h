// SPDX-License-Identifier: Apache-2.0
// The DC gives up on an action whose result does not arrive. An action that may be waiting in its
// node's queue has no deadline until it can run. A stop would otherwise fail, and its node be
// fenced, because of another slow action or a `debug-start`.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class ActionDeadlines {
 public:
  /// Follows the actions in flight, and arms Timer::deadline.
  void watch(Context& node);
  /// For that timer. Sends OperationLost.
  void give_up_overdue(Context& node);

 private:
  std::optional<InFlightStamp> watched_;
  std::set<std::string> delayed_;               ///< the nodes that reported a queue then
  std::map<std::string, TimePoint> deadlines_;  ///< by the key of the action
};

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
// A part of the promise `order`: an instance is promoted only as its last announcement has stated.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "core/model/operation.h"
#include "tests/simulation/oracle/action_log.h"
#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

class NotificationCheck {
 public:
  /// Call it when an action other than a monitor begins.
  Check check(const Action& action, const model::ActionRequest& request);

 private:
  /// By node and instance: the nodes that the last pre-promote notification has named.
  std::map<std::pair<NodeId, std::string>, std::string> announced_;
};

}  // namespace mainstay::simulation

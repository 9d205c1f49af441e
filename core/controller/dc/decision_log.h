// SPDX-License-Identifier: Apache-2.0
// Logs the scheduler's decisions and warnings, without those that the previous plan had too.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/controller/context/context.h"
#include "core/controller/transition/scheduler.h"
#include "core/planner/plan.h"

namespace mainstay::controller {

/// Empty if there is none.
std::string reason_in(const Reasons& reasons, const std::string& subject);

class DecisionLog {
 public:
  /// The decisions for a busy set are not carried out, so they are not logged.
  void note(Context& node, const planner::Plan& plan, const Reasons& reasons);

 private:
  void note_warnings(Context& node, const planner::Plan& plan);

  std::set<model::Decision> decisions_;
  std::vector<std::string> warnings_;
};

}  // namespace mainstay::controller

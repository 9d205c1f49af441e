// SPDX-License-Identifier: Apache-2.0
// Records the runs of the scheduler, so that the oracle can tell from which configuration an action
// was planned, and with which other actions.
#pragma once

#include <deque>
#include <string>
#include <utility>

#include "core/controller/transition/scheduler.h"
#include "core/model/operation.h"
#include "tests/simulation/oracle/configuration.h"
#include "tests/simulation/world/event_loop.h"

namespace mainstay::simulation {

struct Plan {
  const Configuration* configuration = nullptr;
  TimePoint time;
  bool ignores_orderings = false;  ///< They form a loop, so the scheduler has dropped some.
  bool has_blocked = false;        ///< It assigns a node to a resource that cannot start.
  std::string input = {};          ///< The path of its saved input, if inputs are saved.
};

class Plans {
 public:
  /// If `directory` is not empty, the input of each run is saved in it.
  Plans(const EventLoop& loop, std::string directory)
      : loop_(loop), directory_(std::move(directory)) {}

  /// The real scheduler. It adds the number of its run to the meta attributes of each action.
  controller::Scheduler scheduler();
  /// Null for an action that the scheduler has not planned.
  const Plan* of(const model::ActionRequest& request) const;
  std::size_t count() const { return plans_.size(); }
  /// Null before the first run.
  const Plan* last() const { return plans_.empty() ? nullptr : &plans_.back(); }
  /// All that the scheduler has read so far.
  const std::deque<Configuration>& configurations() const { return configurations_; }

 private:
  const EventLoop& loop_;
  std::string directory_;
  std::deque<Configuration> configurations_;
  std::deque<Plan> plans_;
};

}  // namespace mainstay::simulation

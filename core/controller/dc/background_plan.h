// SPDX-License-Identifier: Apache-2.0
// A plan that is computed outside the event loop, and the events that it has missed. Pure.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/controller/transition/scheduler.h"
#include "core/controller/transition/transition.h"

namespace mainstay::controller {

class BackgroundPlan {
 public:
  /// `compute` must own all its inputs. `awaited` has the keys of the unfinished actions among
  /// them.
  BackgroundPlan(std::function<Result<planner::Plan>(Reasons&)> compute,
                 std::set<std::string> awaited);

  /// The work for another thread. It may outlive this object.
  std::function<void()> job() const;

  bool awaits(const std::string& key) const { return awaited_.contains(key); }
  /// These record an event that has arrived since the inputs were copied.
  void missed_end(const std::string& key, bool success);
  void missed_surprise(const OperationResult& result);
  void missed_attribute() { is_urgent_ = true; }

  /// An attribute has changed, or a result was not expected. The actions that are ready may start,
  /// as if that event had come a moment later. All others must wait for the next transition.
  bool is_superseded() const { return is_urgent_ || !changed_resources_.empty(); }
  /// The cause of that is not only probes that have found active resources.
  bool is_urgent() const { return is_urgent_; }

  /// Call it once, when the job is complete.
  Result<planner::Plan> take(Reasons& reasons);
  /// Applies the missed events to the transition of that plan. If it is superseded, this drops its
  /// ready promotions and shutdowns, and the ready actions of the changed sets. Returns whether
  /// there were any.
  bool catch_up(Transition& transition) const;

 private:
  struct Job {
    std::function<Result<planner::Plan>(Reasons&)> compute;
    std::optional<Result<planner::Plan>> plan;
    Reasons reasons;
  };

  std::shared_ptr<Job> job_;
  std::set<std::string> awaited_;
  std::vector<std::pair<std::string, bool>> ends_;
  std::set<std::string> changed_resources_;
  bool is_urgent_ = false;
};

}  // namespace mainstay::controller

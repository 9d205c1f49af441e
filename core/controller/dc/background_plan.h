// SPDX-License-Identifier: Apache-2.0
// A transition that is computed outside the event loop, and the events that it has missed. Pure.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "core/controller/transition/plan.h"

namespace mainstay::controller {

class BackgroundPlan {
 public:
  /// `compute` must own all its inputs. `in_flight` is the one among them.
  BackgroundPlan(std::function<Result<Transition>(Reasons&)> compute, const InFlight& in_flight);

  /// The work for another thread. It may outlive this object.
  std::function<void()> job() const;

  /// These record an event that has arrived since the inputs were copied.
  void missed(const OperationResult& result);
  void missed_end(const std::string& key, bool success) { ends_.emplace(key, success); }
  void missed_attribute() { has_missed_attribute_ = true; }

  struct Outcome {
    Result<Transition> transition;
    Reasons reasons;
    /// An attribute has changed, or a result was not expected. The actions that are ready may
    /// start, as if that event had come a moment later. All others must wait for the next
    /// transition.
    bool is_superseded = false;
    bool is_urgent = false;     ///< the cause is not only probes that have found active resources
    bool has_withheld = false;  ///< see Transition::withhold()
  };
  /// The transition, after the missed events. Call it once, when the job is complete.
  Outcome take();

 private:
  struct Job {
    std::function<Result<Transition>(Reasons&)> compute;
    std::optional<Result<Transition>> transition;
    Reasons reasons;
  };

  std::shared_ptr<Job> job_;
  std::map<std::string, std::optional<OperationResult>>
      results_;  ///< of the actions in flight, by key
  std::map<std::string, bool> ends_;
  std::set<std::string> changed_resources_;
  bool has_missed_attribute_ = false;
};

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
// A model of core/executor's queues, around its real record of started resources.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/controller/event.h"
#include "core/executor/executor.h"
#include "core/executor/started.h"

namespace mainstay::generated {

class Node;
struct World;

class Executor {
 public:
  Executor(World& world, Node& node);

  void run(const model::ActionRequest& request, executor::Completion done);
  void cancel(std::uint64_t call_id);
  controller::StartedHere started() const;

 private:
  struct Job {
    model::ActionRequest request;
    executor::Completion done;
    /// The original request, if `request` was fitted to the way the resource was started.
    std::optional<model::ActionRequest> requested = {};
  };

  void activate(Job& job);
  void finish(const std::string& resource, model::ActionOutcome outcome);

  World& world_;
  Node& node_;
  executor::StartedResources started_;
  std::map<std::string, std::deque<Job>> queues_;  ///< By resource; the first job is running.
};

}  // namespace mainstay::generated

// SPDX-License-Identifier: Apache-2.0
// Finds the processes that have replaced a service's roots without an action of the cluster, as a
// reload of HAProxy does. They are outside the resource's cgroups.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "core/executor/host/service_record.h"

namespace mainstay::executor::host {

class Successors {
 public:
  /// Call it after each successful monitor. If `record` has lost all its roots, adds the daemons
  /// that run the same programs and are younger. That is a guess, so they are never signalled.
  void add_to(ServiceRecord& record);

 private:
  std::set<std::string> programs_;  ///< of the last roots
  std::uint64_t started_ = 0;       ///< of the oldest of them
  int searches_left_ = 0;
};

}  // namespace mainstay::executor::host

// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/successors.h"

#include <algorithm>

namespace mainstay::executor::host {

void Successors::add_to(ServiceRecord& record) {
  // A successor may not have left its parent yet. Each search reads all processes.
  constexpr int kMaxSearches = 3;
  if (record.roots.empty() && searches_left_ > 0) {
    --searches_left_;
    // A process with another parent than init may have a supervisor.
    for (const ProcessEntry& daemon : children_of(1)) {
      if (daemon.id.started >= started_ && programs_.contains(name_of(daemon.id.pid))) {
        record.add({.id = daemon.id, .is_own = false});
      }
    }
  }
  if (record.roots.empty()) {
    return;
  }
  programs_.clear();
  started_ = record.roots.front().id.started;
  for (const Root& root : record.roots) {
    programs_.insert(name_of(root.id.pid));
    started_ = std::min(started_, root.id.started);
  }
  searches_left_ = kMaxSearches;
}

}  // namespace mainstay::executor::host

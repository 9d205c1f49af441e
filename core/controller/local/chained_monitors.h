// SPDX-License-Identifier: Apache-2.0
// The monitors that the DC has sent together with the starts of their resources, which saves two
// messages for each start. Pure.
//
// Under Pacemaker, a transition that is aborted during a start does not run its monitors. The node
// therefore hands them back if the cluster's state has changed in a way that the plan did not
// expect. The DC sends them again if its transition still runs.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

class ChainedMonitors {
 public:
  struct Released {
    std::vector<DispatchedAction> monitors;
    bool is_outdated = false;
  };

  /// The monitor is_chained().
  void add(const DispatchedAction& monitor) {
    Chain& chain = chains_[monitor.resource];
    chain.monitors.push_back(monitor);
    chain.surprises = surprises_;
  }
  void note_surprise() { ++surprises_; }
  /// Removes the monitors of that resource.
  Released release(const std::string& resource) {
    auto chain = chains_.extract(resource);
    return chain ? Released{std::move(chain.mapped().monitors),
                            chain.mapped().surprises != surprises_}
                 : Released{};
  }
  /// The same, if they are chained to that action.
  Released release_after(const DispatchedAction& ended) {
    const auto chain = chains_.find(ended.resource);
    const bool follows =
        chain != chains_.end() && meta_of(chain->second.monitors.front(), kAfterStart) == ended.key;
    return follows ? release(ended.resource) : Released{};
  }

 private:
  struct Chain {
    std::vector<DispatchedAction> monitors;
    std::uint64_t surprises = 0;  ///< before it arrived
  };

  std::map<std::string, Chain> chains_;  ///< by resource
  std::uint64_t surprises_ = 0;
};

}  // namespace mainstay::controller

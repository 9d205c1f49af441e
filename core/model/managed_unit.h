// SPDX-License-Identifier: Apache-2.0
// A systemd unit that only the cluster may start.
#pragma once

#include <string>
#include <vector>

namespace mainstay::model {

struct ManagedUnit {
  std::string resource{};
  std::string unit{};              ///< with its suffix
  bool may_start_by_hand = false;  ///< the resource is unmanaged on this node
  bool is_bypassed = false;        ///< the agent starts the service without the unit
  std::string group{};
  bool operator==(const ManagedUnit&) const = default;
};

using ManagedUnits = std::vector<ManagedUnit>;

}  // namespace mainstay::model

// SPDX-License-Identifier: Apache-2.0
// The notifications that agents must still receive because an action has begun. Every member keeps
// them, so that they outlive an aborted transition and its DC. They are not part of the replica,
// because the DC records them before their message is ordered. A joining node receives them with
// the snapshot. Pure.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/controller/replica/actions.h"

namespace mainstay::controller {

/// The sets of their resources are busy meanwhile, so no later transition adds to those.
class OwedNotifications {
 public:
  /// In the order in which they are sent.
  const std::vector<DispatchedAction>& all() const { return all_; }
  void add(const std::vector<DispatchedAction>& notifications);
  /// That notification has its place in the message order.
  void note_sent(const std::string& key);
  void clear() { all_.clear(); }

  /// Those that follow no action in flight and no other notification, unless they are excluded.
  std::vector<DispatchedAction> due(
      const InFlight& in_flight,
      const std::function<bool(const DispatchedAction&)>& is_excluded) const;

 private:
  std::vector<DispatchedAction> all_;
};

}  // namespace mainstay::controller

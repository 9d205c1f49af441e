// SPDX-License-Identifier: Apache-2.0
// The missing nodes that are not fenced yet, because they are probably about to join. Pure.
//
// After a power cut or an outage of the whole network, the nodes return one by one. The first
// majority would otherwise fence the others within milliseconds.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/controller/context/context.h"

namespace mainstay::controller {

class Latecomers {
 public:
  struct Awaited {
    std::map<std::string, std::string> reasons;  ///< by node
    std::optional<TimePoint> next_change;
  };

  /// Call it for every view.
  void note(const model::View& view, TimePoint now);
  Awaited awaited(const Context& node) const;

 private:
  std::optional<TimePoint> first_view_;  ///< dc-deadtime counts from it
  std::optional<TimePoint> without_quorum_since_;
  TimePoint links_are_up_{};  ///< if they returned together with the quorum
};

}  // namespace mainstay::controller

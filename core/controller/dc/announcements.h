// SPDX-License-Identifier: Apache-2.0
// As in Pacemaker, a new transition repeats the notifications before its actions. A stream of
// changes could postpone those actions without end, so an unchanged one is repeated only once.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/controller/transition/transition.h"

namespace mainstay::controller {

class Announcements {
 public:
  /// Call it for each action that is sent.
  void note(const model::GraphAction& action);
  /// Skips the ready notifications of a new transition that were sent often enough.
  void skip_repeated(Transition& transition) const;

 private:
  struct Sent {
    std::uint64_t fingerprint = 0;
    int times = 0;
  };
  std::map<std::string, Sent> sent_;  ///< by recipient and subject
};

}  // namespace mainstay::controller

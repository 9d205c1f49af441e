// SPDX-License-Identifier: Apache-2.0
// The notifications that were sent before actions that have not begun yet. Each new transition
// would send them again, so a stream of changes could postpone those actions without end.
#pragma once

#include <cstdint>
#include <set>

#include "core/controller/transition/transition.h"

namespace mainstay::controller {

class Announcements {
 public:
  /// Call it for each action that is sent.
  void note(const model::GraphAction& action);
  /// Skips the ready notifications of a new transition that equal one that was sent, and forgets
  /// those that the transition lacks.
  void skip_repeated(Transition& transition);

 private:
  std::set<std::uint64_t> sent_;  ///< fingerprints
};

}  // namespace mainstay::controller

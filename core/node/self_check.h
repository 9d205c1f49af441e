// SPDX-License-Identifier: Apache-2.0
// Reports violated invariants. The daemon continues: all members have the same replicated state, so
// an exit would stop all daemons at once, and the next daemon would receive that state again.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/base/invariants.h"

namespace mainstay::node {

class SelfCheck {
 public:
  /// Takes the result of a check. Each statement is logged only once in the life of the daemon.
  void report(const Invariants& invariants);
  /// For `status`: one sentence if the last check has failed.
  std::vector<std::string> notices() const;

 private:
  std::set<std::string> logged_;
  std::string violated_;
};

/// The statement, and the node or resource for which it is false.
std::string text_of(const Invariants::Violation& violation);

}  // namespace mainstay::node

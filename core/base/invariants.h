// SPDX-License-Identifier: Apache-2.0
// Collects the invariants that do not hold. Unlike MAINSTAY_CHECK, a violation ends nothing: the
// caller decides what follows from it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mainstay {

class Invariants {
 public:
  /// `subject` names the node or resource that the statement is about, if any.
  void require(bool holds, const char* statement, std::string_view subject = {}) {
    if (!holds) {
      violations_.push_back({statement, std::string(subject)});
    }
  }

  struct Violation {
    const char* statement;
    std::string subject;
  };
  const std::vector<Violation>& violations() const { return violations_; }

 private:
  std::vector<Violation> violations_;
};

}  // namespace mainstay

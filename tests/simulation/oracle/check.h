// SPDX-License-Identifier: Apache-2.0
// The result of comparing one promise with the simulated world.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mainstay::simulation {

struct Plan;

/// The name of an exception to a promise, as the tally prints it. Empty if none applies.
using Exception = std::string_view;

/// The subject of a check that any single resource can fail, such as that the cluster is idle.
inline constexpr const char* kAnyResource = "*";

struct Check {
  std::string_view promise;   ///< One of those that README.md lists.
  std::string resource = {};  ///< A primitive or kAnyResource; empty if resources have no part.
  std::string defect = {};    ///< Empty if the promise holds.
  Exception exception = {};
  const Plan* decided_in = nullptr;  ///< The plan that may be the whole cause of the defect.

  bool fails() const { return !defect.empty() && exception.empty(); }
};
using Checks = std::vector<Check>;

/// The first exception whose condition is true.
inline Exception first_of(std::initializer_list<std::pair<bool, Exception>> candidates) {
  for (const auto& [applies, exception] : candidates) {
    if (applies) {
      return exception;
    }
  }
  return {};
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Counts the scenarios in which each promise was checked, and those in which an exception applied.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

/// The exceptions that applied in one scenario, by promise. The empty one is a check that counted.
using Coverage = std::map<std::string_view, std::set<Exception>>;

class Tally {
 public:
  void add(const Coverage& scenario);
  /// Lines of the form "COUNT PROMISE: in full", "…: in part" and "…: except NAME", for shares.py.
  std::string text() const;

 private:
  std::map<std::string, std::uint64_t> counts_;
};

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/tally.h"

#include "core/base/format.h"

namespace mainstay::simulation {

void Tally::add(const Coverage& scenario) {
  for (const auto& [promise, exceptions] : scenario) {
    for (const Exception exception : exceptions) {
      ++counts_[exception.empty()
                    ? formatted("{}: in {}", promise, exceptions.size() == 1 ? "full" : "part")
                    : formatted("{}: except {}", promise, exception)];
    }
  }
}

std::string Tally::text() const {
  std::string lines;
  for (const auto& [name, count] : counts_) {
    lines += formatted("{} {}\n", count, name);
  }
  return lines;
}

}  // namespace mainstay::simulation

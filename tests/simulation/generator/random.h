// SPDX-License-Identifier: Apache-2.0
// Seeded random choices. They avoid the standard distributions, whose results differ between
// libraries, so that a seed means the same on every system.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <random>

#include "core/base/time.h"

namespace mainstay::simulation {

class Random {
 public:
  explicit Random(std::uint64_t seed) : engine_(seed) {}

  /// Both bounds are included.
  std::uint32_t between(std::uint32_t low, std::uint32_t high) {
    return low + static_cast<std::uint32_t>(engine_() % (high - low + 1));
  }
  Duration milliseconds(std::uint32_t low, std::uint32_t high) {
    return Duration{between(low, high)};
  }
  bool percent(std::uint32_t chance) { return between(1, 100) <= chance; }
  template <class T>
  T one_of(std::initializer_list<T> choices) {
    return choices.begin()[engine_() % choices.size()];
  }
  template <class Range>
  const auto& one_of(const Range& choices) {
    return choices[engine_() % choices.size()];
  }

 private:
  std::mt19937_64 engine_;
};

}  // namespace mainstay::simulation

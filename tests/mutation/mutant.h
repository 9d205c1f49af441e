// SPDX-License-Identifier: Apache-2.0
// Selects one mutant at run time; mutants.py includes this file in the sources that it rewrites.
// MAINSTAY_MUTANT is the number of the mutant. Each process appends the numbers that it reaches to
// the file MAINSTAY_REACHED, if that is set.
#pragma once
// The copy is built with -Werror, and these templates compare signed with unsigned values.
#pragma GCC system_header

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

#include "core/base/number.h"

namespace mutant {

inline void note_reached(int number) {
  static const char* const path = std::getenv("MAINSTAY_REACHED");
  static std::array<std::atomic<bool>, 10'000> reached;
  if (path != nullptr && !reached.at(static_cast<std::size_t>(number)).exchange(true)) {
    if (std::FILE* file = std::fopen(path, "ae")) {
      std::fprintf(file, "%d\n", number);
      std::fclose(file);
    }
  }
}

inline bool is_selected(int number) {
  static const char* const text = std::getenv("MAINSTAY_MUTANT");
  static const int selected = mainstay::parse_number<int>(text != nullptr ? text : "").value_or(-1);
  note_reached(number);
  return number == selected;
}

// The mutant of an ordering has the opposite result for equal values.

bool less(int number, const auto& left, const auto& right) {
  return left < right || (!(right < left) && is_selected(number));
}
bool at_most(int number, const auto& left, const auto& right) {
  return left < right || (!(right < left) && !is_selected(number));
}
bool greater(int number, const auto& left, const auto& right) {
  return less(number, right, left);
}
bool at_least(int number, const auto& left, const auto& right) {
  return at_most(number, right, left);
}

}  // namespace mutant

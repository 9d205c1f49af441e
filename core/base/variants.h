// SPDX-License-Identifier: Apache-2.0
// Helpers for std::variant.
#pragma once

#include <cstddef>
#include <variant>

namespace mainstay {

/// A visitor that consists of lambdas.
template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};

template <class... Types, class Variant>
bool holds_one_of(const Variant& variant) {
  return (std::holds_alternative<Types>(variant) || ...);
}

/// The empty alternative with that index. A larger index gives the last one.
template <class Variant, std::size_t kIndex = 0>
Variant variant_of_index(std::size_t index) {
  if constexpr (kIndex + 1 < std::variant_size_v<Variant>) {
    if (index != kIndex) {
      return variant_of_index<Variant, kIndex + 1>(index);
    }
  }
  return Variant(std::in_place_index<kIndex>);
}

}  // namespace mainstay

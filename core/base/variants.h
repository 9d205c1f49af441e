// SPDX-License-Identifier: Apache-2.0
// Helpers for std::variant.
#pragma once

#include <variant>

namespace mainstay {

/// A visitor that consists of lambdas.
template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};
template <class... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

template <class... Types, class Variant>
bool holds_one_of(const Variant& variant) {
  return (std::holds_alternative<Types>(variant) || ...);
}

}  // namespace mainstay

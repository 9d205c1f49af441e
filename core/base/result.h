// SPDX-License-Identifier: Apache-2.0
// Result<T>: a std::expected that converts from an Error, and that checks every access.
#pragma once

#include <expected>
#include <utility>

#include "core/base/check.h"
#include "core/base/error.h"

namespace mainstay {

/// Either a value or the Error that prevented it. Reading the wrong side is a programmer error and
/// aborts.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : state_(std::in_place, std::move(value)) {}
  Result(Error error) : state_(std::unexpect, std::move(error)) {}

  explicit operator bool() const noexcept { return state_.has_value(); }
  bool has_value() const noexcept { return state_.has_value(); }

  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(value()); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  T& value() & {
    MAINSTAY_CHECK(has_value());
    return *state_;
  }
  const T& value() const& {
    MAINSTAY_CHECK(has_value());
    return *state_;
  }
  T value_or(T fallback) const { return state_.value_or(std::move(fallback)); }

  const Error& error() const {
    MAINSTAY_CHECK(!has_value());
    return state_.error();
  }

 private:
  std::expected<T, Error> state_;
};

/// The value of a call that has nothing to give back.
struct Done {
  bool operator==(const Done&) const = default;
};

/// Success or an Error.
using Status = Result<Done>;

}  // namespace mainstay

// SPDX-License-Identifier: Apache-2.0
// A compact binary form without field names. A number has seven bits in each byte, and the eighth
// bit marks that another byte follows. A text or a list follows its length.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/controller/wire/messages.h"

namespace mainstay::controller::packing {

inline constexpr unsigned kBits = 7;
inline constexpr std::uint64_t kMore = 1U << kBits;

/// Passes all fields to a Packer or an Unpacker. The bindings do not compile once a type has
/// another member. The order is part of the protocol, so a change requires a new Feature.
template <class Value, class Visitor>
void visit_fields(Value& value, Visitor& visit) {
  using Type = std::remove_const_t<Value>;
  if constexpr (std::is_same_v<Type, DispatchedAction>) {
    auto& [key, node, resource, task, agent, interval, timeout, on_fail, parameters, own, meta] =
        value;
    auto& [standard, provider, type] = agent;
    visit(resource, task, key, node, standard, provider, type, interval, timeout, on_fail,
          parameters, own, meta);
  } else if constexpr (std::is_same_v<Type, RunActions>) {
    auto& [actions, reasons] = value;
    visit(actions, reasons);
  } else if constexpr (std::is_same_v<Type, OperationResult>) {
    auto& [action, call_id, rc, status, exit_reason, took, queued, watched, kinds, failure_kind] =
        value;
    static_cast<void>(failure_kind);  // A result that has one is not packed.
    visit(action, call_id, rc, status, exit_reason, took, queued, watched, kinds);
  } else {
    static_assert(std::is_same_v<Type, model::ParameterKinds>);
    auto& [restart, secret] = value;
    visit(restart, secret);
  }
}

template <class Value>
concept TextMap = std::is_same_v<Value, model::Values> ||
    std::is_same_v<Value, std::map<std::string, std::string>>;

/// Appends values to `bytes`.
class Packer {
 public:
  explicit Packer(std::string& bytes) : bytes_(bytes) {}

  template <class... Values>
  void operator()(const Values&... values) {
    (put(values), ...);
  }

 private:
  void put(std::uint64_t number) {
    for (; number >= kMore; number >>= kBits) {
      bytes_ += static_cast<char>(number % kMore + kMore);
    }
    bytes_ += static_cast<char>(number);
  }
  void put(Duration duration) { put(duration.count()); }
  void put(const Task& task) { put(task.name()); }
  void put(const std::string& text) {
    put(text.size());
    bytes_ += text;
  }
  template <class Value>
  void put(const std::optional<Value>& value) {
    put(value.has_value());
    if (value) {
      put(*value);
    }
  }
  template <class Value>
  void put(const std::vector<Value>& list) {
    put(list.size());
    for (const Value& value : list) {
      put(value);
    }
  }
  template <class Value>
  void put(const Value& value) {
    if constexpr (std::is_scalar_v<Value>) {
      put(static_cast<std::uint64_t>(value));
    } else if constexpr (TextMap<Value>) {
      put(value.size());
      for (const auto& [name, text] : value) {
        (*this)(name, text);
      }
    } else {
      visit_fields(value, *this);
    }
  }

  std::string& bytes_;
};

/// Reads into empty values. Throws std::runtime_error if the bytes are malformed.
class Unpacker {
 public:
  explicit Unpacker(std::string_view bytes) : rest_(bytes) {}

  template <class... Values>
  void operator()(Values&... values) {
    (get(values), ...);
  }
  bool at_end() const { return rest_.empty(); }

  std::uint64_t number() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64 && !rest_.empty(); shift += kBits) {
      const std::uint64_t byte = static_cast<unsigned char>(rest_.front());
      rest_.remove_prefix(1);
      value |= (byte % kMore) << shift;
      if (byte < kMore) {
        return value;
      }
    }
    throw std::runtime_error("a number is truncated or too long");
  }
  std::string_view text() {
    const std::uint64_t size = number();
    if (size > rest_.size()) {
      throw std::runtime_error("a text is truncated");
    }
    const std::string_view found = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return found;
  }

 private:
  void get(Duration& duration) { duration = Duration{static_cast<Duration::rep>(number())}; }
  void get(std::string& value) { value = text(); }
  void get(Task& task) { task = std::string(text()); }
  template <class Value>
  void get(std::optional<Value>& value) {
    if (number() != 0) {
      get(value.emplace());
    }
  }
  template <class Value>
  void get(std::vector<Value>& list) {
    for (std::uint64_t left = number(); left > 0; --left) {
      get(list.emplace_back());
    }
  }
  template <class Value>
  void get(Value& value) {
    if constexpr (std::is_scalar_v<Value>) {
      value = static_cast<Value>(number());
    } else if constexpr (TextMap<Value>) {
      std::uint64_t left = number();
      if constexpr (std::is_same_v<Value, model::Values>) {
        constexpr std::uint64_t kMaxReserved = 64;  // The count is not verified yet.
        value.reserve(std::min(left, kMaxReserved));
      }
      for (; left > 0; --left) {
        std::string name(text());
        value.try_emplace(std::move(name), text());
      }
    } else {
      visit_fields(value, *this);
    }
  }

  std::string_view rest_;
};

}  // namespace mainstay::controller::packing

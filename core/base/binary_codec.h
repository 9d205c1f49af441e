// SPDX-License-Identifier: Apache-2.0
// Writes and reads binary frames from one list of fields, for processes on the same machine:
//
//   template <class Codec> void fields(Codec& codec, Frame& frame) { codec(frame.id, frame.name); }
//
// Numbers have the byte order of the machine. A text, list or map follows its length.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/time.h"

namespace mainstay {

template <class Length>
class BinaryWriter {
 public:
  static constexpr bool kIsReading = false;

  explicit BinaryWriter(std::string& bytes) : bytes_(bytes) {}

  template <class... Values>
  void operator()(const Values&... values) {
    (put(values), ...);
  }
  /// A number or an enumerator in the width of `Wire`.
  template <class Wire, class Value>
  void as(const Value& value) {
    put(static_cast<Wire>(value));
  }
  /// `each(element)` declares the fields of one element.
  template <class List, class Each>
  void list(List& values, Each each) {
    put(static_cast<Length>(values.size()));
    for (auto& value : values) {
      each(value);
    }
  }
  /// All remaining bytes, without a length.
  void rest(std::string_view text) { bytes_.append(text); }
  void require(bool /*holds*/, const char* /*defect*/) {}

 private:
  template <class Value>
  void put(const Value& value) {
    if constexpr (std::is_arithmetic_v<Value>) {
      const auto raw = std::bit_cast<std::array<char, sizeof value>>(value);
      bytes_.append(raw.data(), raw.size());
    } else if constexpr (std::is_same_v<Value, Duration>) {
      put(value.count());
    } else if constexpr (std::is_same_v<Value, std::string>) {
      put(static_cast<Length>(value.size()));
      bytes_.append(value);
    } else {
      list(value, [this](const auto& entry) { (*this)(entry.first, entry.second); });
    }
  }

  std::string& bytes_;
};

/// Reads zeros and empty texts from the first defect on. The caller checks for a defect at the end.
template <class Length>
class BinaryReader {
 public:
  static constexpr bool kIsReading = true;

  explicit BinaryReader(std::string_view bytes) : rest_(bytes) {}

  template <class... Values>
  void operator()(Values&... values) {
    (get(values), ...);
  }
  template <class Wire, class Value>
  void as(Value& value) {
    const auto number = read<Wire>();
    if constexpr (std::is_enum_v<Value>) {
      require(std::in_range<std::underlying_type_t<Value>>(number), "a number is out of range");
    } else if constexpr (!std::is_same_v<Value, bool>) {
      require(std::in_range<Value>(number), "a number is out of range");
    }
    value = static_cast<Value>(number);
  }
  /// Every element takes bytes, so a wrong count ends at the end of the frame.
  template <class List, class Each>
  void list(List& values, Each each) {
    for (auto left = read<Length>(); left > 0 && defect_.empty(); --left) {
      each(values.emplace_back());
    }
  }
  /// A string_view refers to the bytes of the frame.
  template <class Text>
  void rest(Text& text) {
    text = take(rest_.size());
  }
  void require(bool holds, const char* defect) {
    if (!holds && defect_.empty()) {
      defect_ = defect;
      rest_ = {};
    }
  }

  bool has_more() const { return !rest_.empty(); }
  /// Empty if there was none.
  std::string_view defect() const { return defect_; }

 private:
  std::string_view take(std::size_t size) {
    require(size <= rest_.size(), "truncated data");
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  template <class Value>
  Value read() {
    Value value{};
    get(value);
    return value;
  }
  template <class Value>
  void get(Value& value) {
    if constexpr (std::is_same_v<Value, bool>) {
      value = read<unsigned char>() != 0;
    } else if constexpr (std::is_arithmetic_v<Value>) {
      std::array<char, sizeof value> raw{};
      take(raw.size()).copy(raw.data(), raw.size());
      value = std::bit_cast<Value>(raw);
    } else if constexpr (std::is_same_v<Value, Duration>) {
      value = Duration{read<Duration::rep>()};
      require(value >= Duration{0}, "a number is out of range");
    } else if constexpr (std::is_same_v<Value, std::string>) {
      value = take(read<Length>());
    } else {
      for (auto left = read<Length>(); left > 0 && defect_.empty(); --left) {
        auto key = read<typename Value::key_type>();
        value.emplace_hint(value.end(), std::move(key), read<typename Value::mapped_type>());
      }
    }
  }

  std::string_view rest_;
  std::string_view defect_;
};

}  // namespace mainstay

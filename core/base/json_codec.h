// SPDX-License-Identifier: Apache-2.0
// Reads and writes JSON from one list of fields. A format is a tag type. Its namespace has
//
//   void fields(JsonCodec<Format>& codec, Type& value);
//
// for each type, and that function serves both directions. Reading ignores unknown keys.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "core/base/json.h"
#include "core/base/time.h"
#include "core/base/variants.h"

namespace mainstay {

/// Thrown while reading. Each format turns it into an Error before it returns.
struct Malformed {
  std::string what;
};

template <class Format>
class JsonCodec {
 public:
  template <class Value>
  static Json write(const Value& value) {
    Json json;
    JsonCodec(nullptr, &json, "").whole(const_cast<Value&>(value));  // Writing changes no field.
    return json;
  }
  /// Throws Malformed.
  template <class Value>
  static Value read(const Json& json) {
    Value value{};
    read_into(json, value);
    return value;
  }
  template <class Value>
  static void read_into(const Json& json, Value& value) {
    JsonCodec(&json, nullptr, "").whole(value);
  }

  bool is_reading() const { return in_ != nullptr; }
  /// True while writing.
  bool has(const char* name) const { return !is_reading() || in_->contains(name); }
  /// Refuses input for which the condition does not hold.
  void require(bool holds, std::string_view defect) const {
    if (!holds && is_reading()) {
      throw Malformed{std::string(defect)};
    }
  }

  /// A key that is always written, and required.
  template <class Value>
  void operator()(const char* name, Value&& value) {
    member(name).whole(value);
  }
  /// A key that is always written, but that may be missing, as in the files of earlier releases.
  template <class Value>
  void added(const char* name, Value&& value) {
    optional(name, value, true);
  }
  /// A key that may be missing.
  template <class Value>
  void optional(const char* name, Value&& value, bool is_written) {
    if (is_reading() ? has(name) : is_written) {
      member(name).whole(value);
    }
  }
  /// The same, written unless the value is empty, zero or false.
  template <class Value>
  void optional(const char* name, Value& value) {
    optional(name, value, !is_reading() && value != Value{});
  }
  /// The object under that key, for fields that have no type of their own.
  JsonCodec member(const char* name) {
    if (!is_reading()) {
      return {nullptr, &(*out_)[name], name};
    }
    const auto found = in_->find(name);
    if (found == in_->end()) {
      throw Malformed{std::string("'") + name + "' is missing"};
    }
    return {&*found, nullptr, name};
  }
  /// An object without fields.
  void no_fields() {
    if (!is_reading() && out_->is_null()) {
      *out_ = Json::object();
    }
  }

  /// The fields as a list, without names.
  template <class... Values>
  void list(Values&&... values) {
    expect(!is_reading() || (in_->is_array() && in_->size() >= sizeof...(values)), "a full list");
    std::size_t index = 0;
    (element(index++).whole(values), ...);
  }

  /// A map as a list. `row(codec, key, value)` declares the fields of one entry.
  template <class Map, class Row>
  void rows(Map& map, Row row) {
    if (!is_reading()) {
      *out_ = Json::array();
      for (auto& [known_key, value] : map) {
        typename Map::key_type key = known_key;
        row(element(0), key, value);
      }
      return;
    }
    expect(in_->is_array(), "a list");
    for (std::size_t index = 0; index < in_->size(); ++index) {
      typename Map::key_type key{};
      typename Map::mapped_type value{};
      row(element(index), key, value);
      map[std::move(key)] = std::move(value);
    }
  }

  /// A map as an object. `code(codec, value)` declares one value.
  template <class Map, class Code>
  void object(Map& map, Code code) {
    if (!is_reading()) {
      *out_ = Json::object();
      for (auto&& [key, value] : map) {
        code(JsonCodec(nullptr, &(*out_)[key], name_), value);
      }
      return;
    }
    expect(in_->is_object(), "an object");
    for (const auto& [key, value] : in_->template get_ref<const Json::object_t&>()) {
      code(JsonCodec(&value, nullptr, key.c_str()), map[key]);
    }
  }

  /// Any bytes. CBOR requires UTF-8 in its text strings.
  void bytes(std::string& value) {
    if (is_reading()) {
      expect(in_->is_binary(), "a byte string");
      value.assign(in_->get_binary().begin(), in_->get_binary().end());
    } else {
      *out_ = Json::binary({value.begin(), value.end()});
    }
  }

  /// The alternative of a variant, as its name in `names`. The caller then codes its fields.
  template <class Variant, class Names>
  void alternative(const char* key, Variant& variant, const Names& names) {
    static_assert(std::tuple_size_v<Names> == std::variant_size_v<Variant>);
    std::string name = names.at(variant.index());
    (*this)(key, name);
    if (is_reading()) {
      const auto found = std::ranges::find(names, name);
      if (found == names.end()) {
        throw Malformed{"'" + std::string(key) + "' is '" + name + "', which is not a known type"};
      }
      variant = variant_of_index<Variant>(static_cast<std::size_t>(found - names.begin()));
    }
  }

  /// Null for none. Otherwise `code(value)` declares the value.
  template <class Value, class Code>
  void nullable(std::optional<Value>& value, Code code) {
    if (is_reading() ? !in_->is_null() : value.has_value()) {
      code(value ? *value : value.emplace());
    }
  }

  /// This JSON value is `value`.
  template <class Value>
  void whole(Value&& value) {
    using Type = std::remove_cvref_t<Value>;
    if constexpr (std::is_same_v<Type, std::string> || std::is_integral_v<Type>) {
      scalar(value);
    } else if constexpr (std::is_same_v<Type, Duration> || std::is_same_v<Type, WallTime>) {
      time(value);
    } else if constexpr (requires { value.has_value(); }) {
      nullable(value, [this](auto& present) { whole(present); });
    } else if constexpr (requires { value.begin()->second; }) {
      object(value, [](JsonCodec each, auto& mapped) { each.whole(mapped); });
    } else if constexpr (requires { value.begin(); }) {
      sequence(value);
    } else {
      fields(*this, value);
    }
  }

 private:
  JsonCodec(const Json* in, Json* out, const char* name) : in_(in), out_(out), name_(name) {}

  void expect(bool is_right, const char* type) const {
    if (!is_right) {
      throw Malformed{std::string("'") + name_ + "' is not " + type};
    }
  }
  /// While writing, it appends an element.
  JsonCodec element(std::size_t index) {
    return is_reading() ? JsonCodec(&(*in_)[index], nullptr, name_)
                        : JsonCodec(nullptr, &out_->emplace_back(), name_);
  }

  template <class Value>
  void scalar(Value& value) {
    if (!is_reading()) {
      *out_ = value;
      return;
    }
    if constexpr (std::is_same_v<Value, std::string>) {
      expect(in_->is_string(), "a string");
    } else if constexpr (std::is_same_v<Value, bool>) {
      expect(in_->is_boolean(), "a boolean");
    } else {
      expect(in_->is_number_integer(), "an integer");
      expect(in_->is_number_unsigned() ? std::in_range<Value>(in_->get<std::uint64_t>())
                                       : std::in_range<Value>(in_->get<std::int64_t>()),
             "an integer in the valid range");
    }
    in_->get_to(value);
  }

  /// In milliseconds.
  template <class Value>
  void time(Value& value) {
    Duration::rep count = (value - Value{}).count();
    scalar(count);
    if (is_reading()) {
      value = Value{Duration{count}};
    }
  }

  template <class Sequence>
  void sequence(Sequence& values) {
    using Value = Sequence::value_type;
    if (!is_reading()) {
      *out_ = Json::array();
      for (const Value& value : values) {
        out_->push_back(write(value));
      }
      return;
    }
    expect(in_->is_array(), "a list");
    values.clear();
    for (std::size_t index = 0; index < in_->size(); ++index) {
      Value value{};
      element(index).whole(value);
      values.insert(values.end(), std::move(value));
    }
  }

  const Json* in_;  ///< null while writing
  Json* out_;
  const char* name_;  ///< for errors
};

/// A field of any bytes, or an optional one.
template <class Text>
struct Bytes {
  Text& text;
};
template <class Text>
Bytes(Text&) -> Bytes<Text>;

template <class Format>
void fields(JsonCodec<Format>& codec, Bytes<std::string> field) {
  codec.bytes(field.text);
}
template <class Format>
void fields(JsonCodec<Format>& codec, Bytes<std::optional<std::string>> field) {
  codec.nullable(field.text, [&](std::string& text) { codec.bytes(text); });
}

/// An enumerator as its number, which is at most `last`.
template <class Enum>
struct Numbered {
  Enum& value;
  Enum last;
};
template <class Enum>
Numbered(Enum&, Enum) -> Numbered<Enum>;

template <class Format, class Enum>
void fields(JsonCodec<Format>& codec, Numbered<Enum> field) {
  int number = static_cast<int>(field.value);
  codec.whole(number);
  codec.require(number >= 0 && number <= static_cast<int>(field.last), "unknown enumerator");
  if (codec.is_reading()) {
    field.value = static_cast<Enum>(number);
  }
}

/// An enumerator as its name in `names`. An unknown name is refused, or read as `unknown`.
template <class Enum, class Names>
struct Named {
  Enum& value;
  const Names& names;
  std::optional<Enum> unknown = {};
};
template <class Enum, class Names, class... Unknown>
Named(Enum&, const Names&, Unknown...) -> Named<Enum, Names>;

template <class Format, class Enum, class Names>
void fields(JsonCodec<Format>& codec, Named<Enum, Names> field) {
  std::string name = field.names.at(static_cast<std::size_t>(field.value));
  codec.whole(name);
  if (codec.is_reading()) {
    const auto found = std::ranges::find(field.names, name);
    codec.require(found != field.names.end() || field.unknown,
                  "'" + name + "' is not a known kind");
    field.value = found != field.names.end() ? static_cast<Enum>(found - field.names.begin())
                                             : *field.unknown;
  }
}

/// An optional duration, with zero for none.
struct ZeroIfNone {
  std::optional<Duration>& value;
};

template <class Format>
void fields(JsonCodec<Format>& codec, ZeroIfNone field) {
  Duration duration = field.value.value_or(Duration{0});
  codec.whole(duration);
  if (codec.is_reading() && duration != Duration{0}) {
    field.value = duration;
  }
}

}  // namespace mainstay

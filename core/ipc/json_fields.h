// SPDX-License-Identifier: Apache-2.0
// Reads single fields of JSON. These functions throw Malformed, which decode() turns into an Error.
// A message with both directions has a fields() function instead (core/base/json_codec.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/json_codec.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay::ipc {

using mainstay::Malformed;

inline const Json& member(const Json& object, const char* name) {
  if (!object.is_object() || !object.contains(name)) {
    throw Malformed{std::string("'") + name + "' is missing"};
  }
  return object.at(name);
}

inline std::string text(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (!value.is_string()) {
    throw Malformed{std::string("'") + name + "' is not a string"};
  }
  return value.get<std::string>();
}

inline bool flag(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (!value.is_boolean()) {
    throw Malformed{std::string("'") + name + "' is not a boolean"};
  }
  return value.get<bool>();
}

inline std::uint64_t number(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (!value.is_number_unsigned()) {
    throw Malformed{std::string("'") + name + "' is not an integer"};
  }
  return value.get<std::uint64_t>();
}

inline const Json& list(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (!value.is_array()) {
    throw Malformed{std::string("'") + name + "' is not a list"};
  }
  return value;
}

inline std::vector<std::string> texts(const Json& object, const char* name) {
  std::vector<std::string> out;
  for (const Json& value : list(object, name)) {
    if (!value.is_string()) {
      throw Malformed{std::string("'") + name + "' contains a value that is not a string"};
    }
    out.push_back(value.get<std::string>());
  }
  return out;
}

inline Duration milliseconds(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (!value.is_number_integer()) {
    throw Malformed{std::string("'") + name + "' is not an integer"};
  }
  return Duration{value.get<Duration::rep>()};
}

template <class T>
Result<T> decode(std::string_view body, const char* what, T (*read)(const Json&)) {
  try {
    return read(parse_json(body));
  } catch (const Malformed& malformed) {
    return fail(Errc::invalid_input, std::string("malformed ") + what + ": " + malformed.what);
  } catch (const Json::exception& error) {
    return fail(Errc::invalid_input, std::string("malformed ") + what + ": " + error.what());
  }
}

}  // namespace mainstay::ipc

// SPDX-License-Identifier: Apache-2.0
// The content of a YAML or JSON document. All scalars are text, as in the CIB.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/json.h"

namespace mainstay::config_yaml {

/// A file must escape it, because it looks like a space but does not separate words.
inline constexpr std::string_view kNoBreakSpace = "\u00a0";

struct Value {
  enum class Type : std::uint8_t { scalar, list, map };

  Type type = Type::map;
  std::string text = {};          ///< of a scalar
  std::vector<Value> items = {};  ///< of a list or map, in the document's order
  std::string key = {};           ///< of an item of a map
  int line = 0;                   ///< 1-based; 0 if the value is not from a file
  bool is_block = false;          ///< printed with one item on each line, however short it is

  static Value scalar(std::string text);
  bool is_scalar() const { return type == Type::scalar; }
  bool is_list() const { return type == Type::list; }
  bool is_map() const { return type == Type::map; }
  /// Null if the map has no such key.
  const Value* find(std::string_view wanted) const;
  void add(std::string_view name, Value item);
};

/// A map or list in block style. Items that fit on one line use flow style. Scalars are quoted if
/// any YAML parser could change them.
std::string block_text(const Value& value, std::size_t indent = 0);
/// One line without a line break.
std::string flow_text(const Value& value);
OrderedJson json_of(const Value& value);
/// The value as a JSON document that parse_yaml() accepts.
std::string json_text(const Value& value);

}  // namespace mainstay::config_yaml

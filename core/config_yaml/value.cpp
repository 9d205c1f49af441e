// SPDX-License-Identifier: Apache-2.0
// yaml-cpp's emitter is not used: it cannot choose a style by width, and does not quote "010".
#include "core/config_yaml/value.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "core/base/text.h"
#include "core/cib/value_kind.h"

namespace mainstay::config_yaml {
namespace {

constexpr std::size_t kLineWidth = 140;

/// Such as "010", "1.10", "1e3", "12:30" and dates, but not "10", "10s" or an IP address.
bool changes_as_number(std::string_view text) {
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  if (text.find_first_not_of("0123456789") == std::string_view::npos) {
    return text.empty() || (text.size() > 1 && text.starts_with('0'));
  }
  return text.starts_with('.') || text.starts_with('-') ||
         (std::isdigit(static_cast<unsigned char>(text.front())) != 0 &&
          text.find_first_not_of("0123456789abcdefABCDEFxoTZ_.:-") == std::string_view::npos &&
          std::ranges::count(text, '.') < 2);
}

bool can_be_plain(const std::string& text) {
  const auto is_safe = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.' || c == '/' || c == ':';
  };
  if (!std::ranges::all_of(text, is_safe) || text.starts_with(':') || text.ends_with(':') ||
      changes_as_number(text)) {
    return false;
  }
  return text.size() > 5 || text == "true" || text == "false" ||
         !cib::is_one_of(lower_case(text),
                         {"y", "n", "yes", "no", "on", "off", "true", "false", "null"});
}

std::string with_visible_spaces(std::string json) {
  for (auto at = json.find(kNoBreakSpace); at != std::string::npos;
       at = json.find(kNoBreakSpace, at)) {
    json.replace(at, kNoBreakSpace.size(), "\\u00a0");
  }
  return json;
}

/// A JSON string is valid YAML.
void append_scalar(std::string& out, const std::string& text) {
  out += can_be_plain(text) ? text : with_visible_spaces(to_line(Json(text)));
}

void append_flow(std::string& out, const Value& value) {
  if (value.is_scalar()) {
    append_scalar(out, value.text);
    return;
  }
  out += value.is_map() ? '{' : '[';
  for (const Value& item : value.items) {
    out += &item == value.items.data() ? "" : ", ";
    if (value.is_map()) {
      append_scalar(out, item.key);
      out += ": ";
    }
    append_flow(out, item);
  }
  out += value.is_map() ? '}' : ']';
}

bool needs_block(const Value& value) {
  return !value.items.empty() && (value.is_block || std::ranges::any_of(value.items, needs_block));
}

void append_block(std::string& out, const Value& value, std::size_t indent) {
  for (const Value& item : value.items) {
    const std::size_t start = out.size();
    out.append(indent, ' ');
    if (value.is_map()) {
      append_scalar(out, item.key);
    }
    out += value.is_map() ? ':' : '-';
    const std::string flow = needs_block(item) ? "" : flow_text(item);
    if (item.items.empty() || (!flow.empty() && out.size() - start + flow.size() < kLineWidth)) {
      out.append(" ").append(flow).append("\n");
    } else if (value.is_map()) {
      out += '\n';
      append_block(out, item, indent + 2);
    } else {
      out.resize(start);
      append_block(out, item, indent + 2);
      out[start + indent] = '-';
    }
  }
}

}  // namespace

Value Value::scalar(std::string text) {
  return {.type = Type::scalar, .text = std::move(text)};
}

const Value* Value::find(std::string_view wanted) const {
  const auto found = std::ranges::find(items, wanted, &Value::key);
  return found == items.end() ? nullptr : &*found;
}

void Value::add(std::string_view name, Value item) {
  item.key = name;
  items.push_back(std::move(item));
}

std::string block_text(const Value& value, std::size_t indent) {
  std::string out;
  append_block(out, value, indent);
  return out;
}

std::string flow_text(const Value& value) {
  std::string out;
  append_flow(out, value);
  return out;
}

std::string json_text(const Value& value) {
  return with_visible_spaces(to_document(json_of(value)));
}

OrderedJson json_of(const Value& value) {
  if (value.is_scalar()) {
    return value.text;
  }
  if (value.is_list()) {
    OrderedJson list = OrderedJson::array();
    for (const Value& item : value.items) {
      list.push_back(json_of(item));
    }
    return list;
  }
  OrderedJson::object_t map;  // operator[] would search all keys for each item.
  map.reserve(value.items.size());
  for (const Value& item : value.items) {
    map.emplace_back(item.key, json_of(item));
  }
  return map;
}

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
// Short names for what reads the CIB's words, rules and attribute sets. Private to the scheduler.
#pragma once

#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/attribute_sets.h"
#include "core/cib/clock.h"
#include "core/cib/duration.h"
#include "core/cib/rules.h"
#include "core/cib/value_kind.h"
#include "core/model/cluster_state.h"

namespace mainstay::scheduler {

using cib::after;
using cib::Clock;
using cib::is_true;
using cib::parse_duration;
using cib::parse_int;
using cib::RuleContext;
using cib::Second;

inline std::string attr(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}
/// The same without a copy, for what there is much of.
inline std::string_view attr_view(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}
inline bool attr_is(pugi::xml_node node, const char* name, const char* value) {
  return std::strcmp(node.attribute(name).value(), value) == 0;
}
/// Nothing if it is none of the words for true and false.
inline std::optional<bool> parse_bool(std::string_view text) {
  return cib::parse_boolean(text);
}
inline bool read_bool(const model::Values& values, std::string_view name, bool fallback) {
  const auto it = values.find(name);
  return it == values.end() ? fallback : is_true(it->second);
}
inline int parse_score(std::string_view text, int fallback = 0) {
  return cib::score_or(text, fallback);
}

}  // namespace mainstay::scheduler

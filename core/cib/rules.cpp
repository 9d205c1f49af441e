// SPDX-License-Identifier: Apache-2.0
// Rules: boolean expressions over node attributes, dates, the resource and the operation; "and" is
// the default.
#include "core/cib/rules.h"

#include <strings.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <map>

#include "core/cib/date.h"
#include "core/cib/duration.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

std::optional<long long> parse_integer(const std::string& text) {
  char* end = nullptr;
  errno = 0;
  const long long value = std::strtoll(text.c_str(), &end, 10);
  return end == text.c_str() || errno == ERANGE ? std::nullopt : std::optional(value);
}

std::optional<double> parse_real(const std::string& text) {
  char* end = nullptr;
  const double value = std::strtod(text.c_str(), &end);
  return end == text.c_str() ? std::nullopt : std::optional(value);
}

/// -1, 0 or 1; nothing if one of the two is no number.
template <typename Number>
std::optional<int> compare_numbers(const std::optional<Number>& a, const std::optional<Number>& b) {
  if (!a || !b) {
    return std::nullopt;
  }
  return *a < *b ? -1 : (*a > *b ? 1 : 0);
}

/// Takes the number before the next dot off the front.
int take_part(std::string_view& version) {
  const std::string_view part = version.substr(0, version.find('.'));
  version.remove_prefix(std::min(part.size() + 1, version.size()));
  return parse_int(part, 0);
}

int compare_versions(std::string_view a, std::string_view b) {
  while (!a.empty() || !b.empty()) {
    const int first = take_part(a);
    const int second = take_part(b);
    if (first != second) {
      return first < second ? -1 : 1;
    }
  }
  return 0;
}

/// What is no number is compared as text.
int compare_typed(const std::string& a, const std::string& b, const std::string& type) {
  if (type == "version") {
    return compare_versions(a, b);
  }
  std::optional<int> result;
  if (type == "integer") {
    result = compare_numbers(parse_integer(a), parse_integer(b));
  } else if (type == "number") {
    result = compare_numbers(parse_real(a), parse_real(b));
  }
  return result ? *result : strcasecmp(a.c_str(), b.c_str());
}

std::optional<std::string> find_value(const model::Values& values, const std::string& name) {
  const auto it = values.find(name);
  return it == values.end() ? std::nullopt : std::optional(it->second);
}

/// What an expression compares with: its value, or what the resource says under that name.
std::optional<std::string> wanted_value(pugi::xml_node expression, const RuleContext& context) {
  const std::string value = expression.attribute("value").value();
  const std::string source = expression.attribute("value-source").value();
  if (value.empty()) {
    return std::nullopt;
  }
  if (source != "param" && source != "meta") {
    return value;
  }
  const model::Values* table = source == "param" ? context.parameters : context.meta;
  return table == nullptr ? std::nullopt : find_value(*table, value);
}

/// If nobody says how: text for equality; else numbers, with fractions if there are any.
std::string comparison_type(pugi::xml_node expression, const std::string& a, const std::string& b) {
  std::string type = expression.attribute("type").value();
  const std::string operation = expression.attribute("operation").value();
  if (!type.empty()) {
    return type;
  }
  if (operation == "eq" || operation == "ne") {
    return "string";
  }
  return (a + b).find('.') == std::string::npos ? "integer" : "number";
}

bool attribute_expression(pugi::xml_node expression, const RuleContext& context) {
  const std::string operation = expression.attribute("operation").value();
  const std::string name = expand_matches(expression.attribute("attribute").value(), context);
  const auto actual = context.node_attributes == nullptr
                          ? std::nullopt
                          : find_value(*context.node_attributes, name);
  if (operation == "defined" || operation == "not_defined") {
    return actual.has_value() == (operation == "defined");
  }
  const auto wanted = wanted_value(expression, context);
  if (!actual || !wanted) {  // two that are not there are equal
    const bool equal = actual.has_value() == wanted.has_value();
    return operation == (equal ? "eq" : "ne");
  }
  const int result = compare_typed(*actual, *wanted, comparison_type(expression, *actual, *wanted));
  static const std::map<std::string, bool (*)(int)> accepted = {
      {"eq", [](int order) { return order == 0; }}, {"ne", [](int order) { return order != 0; }},
      {"lt", [](int order) { return order < 0; }},  {"lte", [](int order) { return order <= 0; }},
      {"gt", [](int order) { return order > 0; }},  {"gte", [](int order) { return order >= 0; }}};
  const auto accepts = accepted.find(operation);
  return accepts != accepted.end() && accepts->second(result);
}

/// Both ends belong to a range; what is after a moment is not at it.
bool date_expression(pugi::xml_node expression, const RuleContext& context) {
  if (context.clock == nullptr) {
    return false;
  }
  Clock& clock = *context.clock;
  const std::string operation = expression.attribute("operation").value();
  if (operation == "date_spec") {
    return clock.matches(expression.child("date_spec"));
  }
  const auto start = clock.date(expression.attribute("start").value());
  auto end = clock.date(expression.attribute("end").value());
  if (start && !end && expression.child("duration")) {
    end = add_duration(*start, expression.child("duration"));
  }
  const auto is_at = [&](const LocalTime& date) { return clock.reached(second_of(date)); };
  const auto is_after = [&](const LocalTime& date) { return clock.reached(second_of(date) + 1); };
  if (operation == "gt") {
    return start && is_after(*start);
  }
  if (operation == "lt") {
    return end && !is_at(*end);
  }
  return (start || end) && (!start || is_at(*start)) && (!end || !is_after(*end));
}

}  // namespace

bool expression_holds(pugi::xml_node node, const RuleContext& context) {
  const std::string name = node.name();
  if (name == "rule") {
    return rule_holds(node, context);
  }
  if (name == "expression") {
    return attribute_expression(node, context);
  }
  if (name == "date_expression") {
    return date_expression(node, context);
  }
  if (name == "rsc_expression") {
    const auto matches = [&](const char* key, const std::string& value) {
      return !node.attribute(key) || value_of(node, key) == value;
    };
    return context.agent != nullptr && matches("class", context.agent->standard) &&
           matches("provider", context.agent->provider) && matches("type", context.agent->type);
  }
  if (name == "op_expression") {
    if (context.operation.empty() || value_of(node, "name") != context.operation) {
      return false;
    }
    return !node.attribute("interval") ||
           parse_duration(value_of(node, "interval")).value_or(Duration(0)) == context.interval;
  }
  return false;
}

std::string expand_matches(const std::string& name, const RuleContext& context) {
  if (context.matches == nullptr) {
    return name;
  }
  std::string result;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const int number = name[i] == '%' && i + 1 < name.size() ? name[i + 1] - '0' : -1;
    if (number < 0 || number > 9) {
      result += name[i];
      continue;
    }
    ++i;
    if (static_cast<std::size_t>(number) < context.matches->size()) {
      result += (*context.matches)[static_cast<std::size_t>(number)];
    }
  }
  return result;
}

bool rule_holds(pugi::xml_node rule, const RuleContext& context) {
  bool one = false;
  bool all = true;
  for (const pugi::xml_node child : rule.children()) {
    if (child.type() != pugi::node_element) {
      continue;
    }
    const bool holds = expression_holds(child, context);
    one = one || holds;
    all = all && holds;
  }
  return value_of(rule, "boolean-op") == "or" ? one : all;
}

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/rule.h"

#include <algorithm>
#include <array>
#include <iomanip>
#include <limits>
#include <optional>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/cib/date.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib_edit {
namespace {

using cib::is_one_of;

bool is_boolean_word(std::string_view word) {
  return is_one_of(word, {"and", "or"});
}
bool is_comparison(std::string_view word) {
  return is_one_of(word, {"lt", "gt", "lte", "gte", "eq", "ne"});
}
bool is_type(std::string_view word) {
  return is_one_of(word, {"string", "integer", "number", "version"});
}
struct DatePart {
  std::string_view name;
  int first = 0;
  int last = std::numeric_limits<int>::max();
};
constexpr auto kDateParts = std::to_array<DatePart>({{"hours", 0, 23},
                                                     {"monthdays", 1, 31},
                                                     {"weekdays", 1, 7},
                                                     {"yeardays", 1, 366},
                                                     {"yearsdays", 1, 366},
                                                     {"months", 1, 12},
                                                     {"weeks", 1, 53},
                                                     {"years"},
                                                     {"weekyears"},
                                                     {"moon", 0, 7}});

/// Null if it is none.
const DatePart* find_date_part(std::string_view word) {
  const auto* const found =
      std::ranges::find(kDateParts, word.substr(0, word.find('=')), &DatePart::name);
  return found == kDateParts.end() ? nullptr : &*found;
}

std::optional<int> number_in(std::string_view text) {
  const auto number = parse_number<int>(text);
  return number >= 0 ? number : std::nullopt;
}

/// "9", or "9-16" of a date-spec.
bool fits_date_part(const DatePart& part, std::string_view value, bool is_range) {
  const std::size_t dash = is_range ? value.find('-') : std::string_view::npos;
  const auto first = number_in(value.substr(0, dash));
  const auto last = dash == std::string_view::npos ? first : number_in(value.substr(dash + 1));
  return first && last && (dash == std::string_view::npos || *first < *last) &&
         (!is_range || (*first >= part.first && *last <= part.last));
}

bool fits_type(std::string_view type, const std::string& value) {
  std::istringstream in(value);
  if (double number = 0; type == "number") {
    return (in >> number) && in.eof();
  }
  const bool has_digit = value.find_first_of("0123456789") != std::string::npos;
  return type == "version"
             ? has_digit && value.find_first_not_of("0123456789.") == std::string::npos
             : type != "integer" || cib::fits(cib::ValueKind::integer, value);
}

/// Newer pcs has it as one word of the shell's; a value with blanks stands in quotes there.
Strings split_expression(const std::string& text) {
  Strings args;
  std::istringstream in(text);
  for (std::string word; in >> std::quoted(word);) {
    const auto has_shape = [](const std::string& part, char separator, std::size_t digits) {
      return part.find_first_not_of("0123456789") == digits && part[digits] == separator;
    };
    if (!args.empty() && has_shape(args.back(), '-', 4) && has_shape(word, ':', 2)) {
      args.back() += " " + word;  // "2026-01-31 14:05" is one date.
    } else {
      args.push_back(word);
    }
  }
  return args;
}

/// "(rack" is typed for "( rack".
Strings with_parentheses_apart(const Strings& args) {
  Strings tokens;
  for (const std::string& word : args) {
    std::string token;
    for (const char c : word) {
      if (c != '(' && c != ')') {
        token += c;
        continue;
      }
      if (!token.empty()) {
        tokens.push_back(std::exchange(token, ""));
      }
      tokens.emplace_back(1, c);
    }
    if (!token.empty()) {
      tokens.push_back(token);
    }
  }
  return tokens;
}

class Parser {
 public:
  Parser(const Strings& args, const RuleSubjects& subjects)
      : tokens_(with_parentheses_apart(args)), subjects_(subjects) {}

  Result<Rule> parse() {
    auto rule = expression();
    if (rule && next_ < tokens_.size()) {
      return unexpected();
    }
    return rule;
  }

 private:
  std::string_view peek(std::size_t ahead = 0) const {
    return next_ + ahead < tokens_.size() ? std::string_view(tokens_[next_ + ahead]) : "";
  }
  std::string take() { return next_ < tokens_.size() ? tokens_[next_++] : std::string(); }
  Error unexpected() const {
    return next_ < tokens_.size() ? fail(Errc::invalid_input, "unexpected '" + tokens_[next_] + "'")
                                  : fail(Errc::invalid_input, "unexpected end of rule");
  }

  /// "and" and "or" bind alike, from the left.
  Result<Rule> expression() {
    if (++depth_ > kDeepest) {
      return fail(Errc::limit_exceeded, "the rule has too many nested parentheses");
    }
    auto left = operand();
    while (left && is_boolean_word(peek())) {
      const std::string joint = take();
      auto right = operand();
      if (!right) {
        return right;
      }
      Rule both{.attributes = {{"boolean-op", joint}}};
      for (Rule* side : {&*left, &*right}) {
        if (side->element == "rule" && side->attributes == both.attributes) {
          std::move(side->parts.begin(), side->parts.end(), std::back_inserter(both.parts));
        } else {
          both.parts.push_back(std::move(*side));
        }
      }
      left = std::move(both);
    }
    --depth_;
    return left;
  }

  Result<Rule> operand() {
    if (peek() == "(") {
      take();
      auto inner = expression();
      if (inner && take() != ")") {
        return fail(Errc::invalid_input, "missing ')'");
      }
      return inner;
    }
    if (peek() == "date-spec") {
      take();
      return with_date_parts({.element = "date_expression",
                              .attributes = {{"operation", "date_spec"}},
                              .inner = "date_spec"});
    }
    if (peek() == "date" &&
        (peek(1) == "in_range" || (is_one_of(peek(1), {"gt", "lt"}) && !is_type(peek(2))))) {
      return date();
    }
    if (subjects_.agents && peek() == "resource") {
      return agent();
    }
    if (subjects_.operations && peek() == "op") {
      return operation();
    }
    return subjects_.nodes ? node_attribute() : Result<Rule>(unexpected());
  }

  Result<Rule> with_date_parts(Rule rule) {
    while (const DatePart* const known = find_date_part(peek())) {
      auto part = split_option(take());
      if (!part || !fits_date_part(*known, part->second, rule.inner == "date_spec")) {
        return fail(Errc::invalid_input,
                    formatted("invalid {} '{}' in '{}'", known->name, part ? part->second : "",
                              rule.inner == "date_spec" ? "date-spec" : rule.inner));
      }
      rule.inner_attributes.push_back(std::move(*part));
    }
    return rule.inner_attributes.empty() ? Result<Rule>(unexpected()) : Result<Rule>(rule);
  }

  Result<std::string> moment() {
    const std::string text = take();
    return cib::parse_date(text, {})
               ? Result<std::string>(text)
               : fail(Errc::invalid_input, "'" + text + "' is not an ISO 8601 date");
  }

  /// "date gt|lt MOMENT", "date in_range [MOMENT] to MOMENT|duration PART=N…".
  Result<Rule> date() {
    take();
    const std::string comparison = take();
    Rule rule{.element = "date_expression", .attributes = {{"operation", comparison}}};
    if (comparison != "in_range") {
      const auto when = moment();
      rule.attributes.emplace_back(comparison == "gt" ? "start" : "end", when ? *when : "");
      return when ? Result<Rule>(rule) : Result<Rule>(when.error());
    }
    if (peek() != "to") {
      const auto start = moment();
      if (!start) {
        return start.error();
      }
      rule.attributes.emplace_back("start", *start);
    }
    if (take() != "to") {
      return fail(Errc::invalid_input, "missing 'to'");
    }
    if (peek() == "duration") {
      take();
      rule.inner = "duration";
      return with_date_parts(std::move(rule));
    }
    const auto end = moment();
    if (!end) {
      return end.error();
    }
    const auto from = rule.attributes.size() > 1
                          ? cib::parse_date(rule.attributes.back().second, {})
                          : std::nullopt;
    if (from && from->utc >= cib::parse_date(*end, {})->utc) {
      return fail(Errc::invalid_input, formatted("Since '{}' is not sooner than until '{}'",
                                                 rule.attributes.back().second, *end));
    }
    rule.attributes.emplace_back("end", *end);
    return rule;
  }

  /// "resource [CLASS]:[PROVIDER]:[TYPE]".
  Result<Rule> agent() {
    take();
    const std::string name = take();
    const std::size_t first = name.find(':');
    const std::size_t second = first == std::string::npos ? first : name.find(':', first + 1);
    if (second == std::string::npos) {
      return fail(Errc::invalid_input,
                  "invalid resource expression. Expected: resource [CLASS]:[PROVIDER]:[TYPE]");
    }
    Rule rule{.element = "rsc_expression", .label = "rsc"};
    for (const auto& [attribute, value] :
         Rule::Attributes{{"class", name.substr(0, first)},
                          {"provider", name.substr(first + 1, second - first - 1)},
                          {"type", name.substr(second + 1)}}) {
      if (!value.empty()) {
        rule.label += "-" + value;
        rule.attributes.emplace_back(attribute, value);
      }
    }
    return rule;
  }

  /// "op NAME [interval=INTERVAL]".
  Result<Rule> operation() {
    take();
    if (next_ == tokens_.size()) {
      return unexpected();
    }
    const std::string name = take();
    Rule rule{.element = "op_expression", .label = "op-" + name, .attributes = {{"name", name}}};
    constexpr std::string_view kInterval = "interval=";
    if (peek().starts_with(kInterval)) {
      rule.attributes.emplace_back("interval", take().substr(kInterval.size()));
    }
    return rule;
  }

  /// "defined|not_defined NAME", "NAME COMPARISON [TYPE] VALUE".
  Result<Rule> node_attribute() {
    if (is_one_of(peek(), {"defined", "not_defined"}) && !peek(1).empty()) {
      const std::string test = take();
      return Rule{.element = "expression",
                  .attributes = {{"operation", test}, {"attribute", take()}}};
    }
    if (next_ == tokens_.size() || !is_comparison(peek(1))) {
      ++next_;
      Error error = unexpected();
      error.context +=
          ". Write ATTRIBUTE lt|lte|gt|gte|eq|ne VALUE, or defined|not_defined ATTRIBUTE";
      return error;
    }
    const std::string name = take();
    Rule rule{.element = "expression", .attributes = {{"operation", take()}, {"attribute", name}}};
    if (is_type(peek()) && next_ + 1 < tokens_.size()) {
      rule.attributes.emplace_back("type", take());
    }
    if (next_ == tokens_.size()) {
      return unexpected();
    }
    const std::string value = take();
    const auto& [last, type] = rule.attributes.back();
    if (last == "type" && !fits_type(type, value)) {
      return fail(Errc::invalid_input, formatted("invalid {} value '{}'", type, value));
    }
    rule.attributes.emplace_back("value", value);
    return rule;
  }

  static constexpr int kDeepest = 32;

  Strings tokens_;
  RuleSubjects subjects_;
  std::size_t next_ = 0;
  int depth_ = 0;
};

void put_attributes(pugi::xml_node element, const Rule::Attributes& attributes) {
  for (const auto& [name, value] : attributes) {
    element.append_attribute(name.c_str()) = value.c_str();
  }
}

}  // namespace

Result<Rule> parse_rule(const Strings& typed, const RuleSubjects& subjects) {
  const Strings args = typed.size() == 1 ? split_expression(typed.front()) : typed;
  if (args.empty()) {
    return fail(Errc::invalid_input, "no rule expression was specified");
  }
  auto rule = Parser(args, subjects).parse();
  if (!rule) {
    return within("'" + join(args, " ") + "' is not a valid rule expression", rule.error());
  }
  return rule->element == "rule" ? *rule : Rule{.parts = {*rule}};
}

void append_rule(pugi::xml_node parent, const Rule& rule, const std::string& id,
                 const Rule::Attributes& own, FreshIds& ids) {
  pugi::xml_node element = parent.append_child(rule.element.c_str());
  element.append_attribute("id") = id.c_str();
  put_attributes(element, rule.attributes);
  put_attributes(element, own);
  if (!rule.inner.empty()) {
    const std::string label = rule.inner == "date_spec" ? "-datespec" : "-duration";
    pugi::xml_node inner = element.append_child(rule.inner.c_str());
    inner.append_attribute("id") = ids.next(id + label).c_str();
    put_attributes(inner, rule.inner_attributes);
  }
  for (const Rule& part : rule.parts) {
    const bool nested = part.element == "rule";
    // The score of a rule in a rule is of no meaning, and must be there.
    append_rule(element, part, ids.next(id + "-" + (nested ? "rule" : part.label)),
                nested ? Rule::Attributes{{"score", "0"}} : Rule::Attributes{}, ids);
  }
}

std::string expression_text(const pugi::xml_node& part) {
  const auto joined = [](const pugi::xml_node& element) {
    std::string text;
    for (const pugi::xml_attribute attribute : element.attributes()) {
      if (std::string_view(attribute.name()) != "id") {
        text += formatted(" {}={}", attribute.name(), attribute.value());
      }
    }
    return text;
  };
  const std::string_view kind = part.name();
  const std::string operation = part.attribute("operation").value();
  if (kind == "rsc_expression") {
    return formatted("resource {}:{}:{}", part.attribute("class").value(),
                     part.attribute("provider").value(), part.attribute("type").value());
  }
  if (kind == "op_expression") {
    const std::string interval = part.attribute("interval").value();
    return formatted("op {}{}", part.attribute("name").value(),
                     interval.empty() ? "" : " interval=" + interval);
  }
  if (kind == "date_expression" && operation == "date_spec") {
    return "date-spec" + joined(part.child("date_spec"));
  }
  const std::string start = part.attribute("start").value();
  const std::string end = part.attribute("end").value();
  if (kind == "date_expression" && operation == "in_range") {
    return formatted("date in_range {}{}to {}", start, start.empty() ? "" : " ",
                     part.child("duration") ? "duration" + joined(part.child("duration")) : end);
  }
  if (kind == "date_expression") {
    return formatted("date {} {}", operation, start + end);
  }
  const std::string name = part.attribute("attribute").value();
  if (!part.attribute("value")) {
    return operation + " " + name;
  }
  const std::string type = part.attribute("type").value();
  return formatted("{} {} {}{}{}", name, operation, type, type.empty() ? "" : " ",
                   part.attribute("value").value());
}

std::string rule_text(const pugi::xml_node& rule) {
  std::string text;
  for (const pugi::xml_node part : rule.children()) {
    text += text.empty() ? "" : formatted(" {} ", rule.attribute("boolean-op").as_string("and"));
    text += std::string_view(part.name()) == "rule" ? "(" + rule_text(part) + ")"
                                                    : expression_text(part);
  }
  return text;
}

}  // namespace mainstay::cib_edit

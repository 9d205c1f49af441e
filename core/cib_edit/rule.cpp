// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/rule.h"

#include <algorithm>
#include <array>
#include <iomanip>
#include <limits>
#include <optional>
#include <spanstream>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/text.h"
#include "core/cib/date.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib_edit {
namespace {

using cib::is_one_of;

struct DatePart {
  std::string_view name;
  int first = 0;  ///< the limits apply to a date-spec
  int last = std::numeric_limits<int>::max();
};
constexpr auto kDateParts = std::to_array<DatePart>({{"seconds", 0, 59},
                                                     {"minutes", 0, 59},
                                                     {"hours", 0, 23},
                                                     {"days"},
                                                     {"monthdays", 0, 31},
                                                     {"weekdays", 1, 7},
                                                     {"yeardays", 1, 366},
                                                     {"yearsdays", 1, 366},
                                                     {"months", 1, 12},
                                                     {"weeks", 1, 53},
                                                     {"years"},
                                                     {"weekyears"},
                                                     {"moon", 0, 7}});

/// "9", "9-16", "9-" or "-16". As in pcs 0.11, a range may end beyond the limit: "hours=18-24".
bool fits_range(const DatePart& part, std::string_view value) {
  const std::size_t dash = value.find('-');
  const std::string_view from = value.substr(0, dash);
  const std::string_view to = dash == std::string_view::npos ? from : value.substr(dash + 1);
  const auto first = from.empty() ? part.first : parse_number<int>(from);
  const auto last = to.empty() ? part.last : parse_number<int>(to);
  return !(from.empty() && to.empty()) && first && last && *first >= part.first &&
         *first <= part.last && *first <= *last;
}

/// `inner` is "date_spec" or "duration".
Status check_date_part(const std::string& inner, const std::string& name,
                       const std::string& value) {
  const bool is_spec = inner == "date_spec";
  const char* const keyword = is_spec ? "date-spec" : "duration";
  const auto* const part = std::ranges::find(kDateParts, name, &DatePart::name);
  if (part == kDateParts.end() || (is_spec && name == "days")) {
    return fail(
        Errc::invalid_input,
        formatted(
            "'{}' is not a part of '{}'. Use seconds, minutes, hours, {}, weeks, months or years",
            name, keyword, is_spec ? "weekdays, monthdays, yeardays" : "days"));
  }
  return (is_spec ? fits_range(*part, value) : parse_number<int>(value) >= 0)
             ? Status(Done{})
             : fail(Errc::invalid_input,
                    formatted("invalid {} '{}' in '{}'", name, value, keyword));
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

struct Token {
  std::string text;
  bool is_quoted = false;  ///< then it is never a keyword
};
using Tokens = std::vector<Token>;

/// Whether `word` is the time after "2026-01-31", or the zone after "2026-01-31 14:05".
bool continues_date(const std::string& date, const std::string& word) {
  const auto has_shape = [](std::string_view part, char separator, std::size_t digits) {
    return part.find_first_not_of("0123456789") == digits && part[digits] == separator;
  };
  const bool is_zone = word == "Z" || word.starts_with('+') || word.starts_with('-');
  return has_shape(date, '-', 4) && (has_shape(word, ':', 2) || (is_zone && date.contains(':')));
}

/// Removes a parenthesis from `text`, or everything before the next parenthesis or `separators`.
std::string take_word(std::string_view& text, std::string_view separators) {
  const std::size_t end = std::min(text.find_first_of("()"), text.find_first_of(separators));
  const std::string_view word = text.substr(0, std::max<std::size_t>(end, 1));
  text.remove_prefix(word.size());
  return std::string(word);
}

/// pcs 0.12 takes the expression as one argument, in which a value with blanks has double quotes.
Result<Tokens> tokens_of_text(std::string_view text) {
  Tokens tokens;
  while (!(text = trimmed_start(text)).empty()) {
    if (text.starts_with('"')) {
      std::ispanstream in(text);
      if (std::string word; in >> std::quoted(word)) {
        tokens.push_back({std::move(word), true});
        text.remove_prefix(static_cast<std::size_t>(in.tellg()));
        continue;
      }
      return fail(Errc::invalid_input, "a quote is not closed. Add the closing quote");
    }
    if (std::string word = take_word(text, kWhiteSpace);
        !tokens.empty() && continues_date(tokens.back().text, word)) {
      tokens.back().text += " " + word;
    } else {
      tokens.push_back({std::move(word)});
    }
  }
  return tokens;
}

/// pcs 0.11 takes one argument for each word, but "(rack" is typed for "( rack".
Tokens tokens_of_words(const Strings& words) {
  Tokens tokens;
  for (std::string_view rest : words) {
    while (!rest.empty()) {
      tokens.push_back({take_word(rest, "")});
    }
  }
  return tokens;
}

/// As in pcs 0.12, the case of keywords does not matter.
class Parser {
 public:
  Parser(Tokens tokens, const RuleSubjects& subjects)
      : tokens_(std::move(tokens)), subjects_(subjects) {}

  Result<Rule> parse() {
    auto rule = expression();
    return rule && has() ? unexpected() : rule;
  }

 private:
  bool has(std::size_t ahead = 0) const { return next_ + ahead < tokens_.size(); }
  std::string peek(std::size_t ahead = 0) const {
    return has(ahead) ? tokens_[next_ + ahead].text : "";
  }
  /// The token in lower case. Empty if it cannot be a keyword.
  std::string keyword(std::size_t ahead = 0) const {
    return has(ahead) && !tokens_[next_ + ahead].is_quoted ? lower_case(peek(ahead)) : "";
  }
  std::string take() { return has() ? tokens_[next_++].text : ""; }
  std::string take_keyword() { return lower_case(take()); }
  bool skip(std::string_view word) {
    const bool is_next = keyword() == word;
    next_ += is_next ? 1 : 0;
    return is_next;
  }
  Error unexpected() const {
    return has() ? fail(Errc::invalid_input, "unexpected '" + peek() + "'")
                 : fail(Errc::invalid_input, "unexpected end of rule");
  }

  bool ends_operand(std::size_t ahead = 0) const {
    return !has(ahead) || is_one_of(keyword(ahead), {"and", "or", ")"});
  }
  bool is_comparison(std::size_t ahead) const {
    return is_one_of(keyword(ahead), {"lt", "gt", "lte", "gte", "eq", "ne"});
  }
  /// The name of a type is itself the value if no value follows it.
  bool is_type(std::size_t ahead) const {
    return is_one_of(keyword(ahead), {"string", "integer", "number", "version"}) &&
           has(ahead + 1) && keyword(ahead + 1) != ")" &&
           (!ends_operand(ahead + 1) || ends_operand(ahead + 2));
  }
  /// "Date gt 5" compares the node attribute Date.
  bool is_date() const {
    const bool compares = is_one_of(keyword(1), {"gt", "lt"}) && !is_type(2) &&
                          (peek() == "date" || cib::parse_date(peek(2), {}));
    return keyword() == "date" && (compares || keyword(1) == "in_range");
  }

  /// "and" and "or" bind alike, from the left.
  Result<Rule> expression() {
    if (++depth_ > kDeepest) {
      return fail(Errc::limit_exceeded, "the rule has too many nested parentheses");
    }
    auto left = operand();
    while (left && is_one_of(keyword(), {"and", "or"})) {
      const std::string joint = take_keyword();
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
    if (skip("(")) {
      auto inner = expression();
      return inner && !skip(")") ? fail(Errc::invalid_input, "missing ')'") : inner;
    }
    if (is_date()) {
      return date();
    }
    // A node attribute may have the name of a keyword.
    if (!is_comparison(1) || ends_operand(2)) {
      if (skip("date-spec")) {
        return with_date_parts({.element = "date_expression",
                                .attributes = {{"operation", "date_spec"}},
                                .inner = "date_spec"});
      }
      if (skip("resource")) {
        return only_if(subjects_.agents, agent(), "'resource' expressions");
      }
      if (skip("op")) {
        return only_if(subjects_.operations, operation(), "'op' expressions");
      }
    }
    return only_if(subjects_.nodes, node_attribute(), "node attributes");
  }

  static Result<Rule> only_if(bool is_allowed, Result<Rule> rule, const char* subject) {
    return is_allowed || !rule
               ? std::move(rule)
               : fail(Errc::invalid_input,
                      formatted("this rule cannot use {}. Remove that expression", subject));
  }

  Result<Rule> with_date_parts(Rule rule) {
    do {
      auto part = ends_operand() ? unexpected() : split_option(take());
      if (const Status fits =
              part ? check_date_part(rule.inner, part->first, part->second) : part.error();
          !fits) {
        return fits.error();
      }
      if (std::ranges::contains(rule.inner_attributes, part->first,
                                &Rule::Attributes::value_type::first)) {
        return fail(
            Errc::invalid_input,
            formatted("'{}' is repeated. Join two expressions with 'or' instead", part->first));
      }
      rule.inner_attributes.push_back(std::move(*part));
    } while (peek().contains('='));
    return rule;
  }

  Result<std::string> moment() {
    const std::string text = take();
    return cib::parse_date(text, {})
               ? Result<std::string>(text)
               : fail(Errc::invalid_input, "'" + text + "' is not an ISO 8601 date");
  }

  /// "date gt|lt MOMENT", "date in_range [MOMENT] to [MOMENT|duration PART=N…]".
  Result<Rule> date() {
    take();
    const std::string comparison = take_keyword();
    Rule rule{.element = "date_expression", .attributes = {{"operation", comparison}}};
    if (comparison != "in_range") {
      const auto when = moment();
      rule.attributes.emplace_back(comparison == "gt" ? "start" : "end", when ? *when : "");
      return when ? Result<Rule>(rule) : Result<Rule>(when.error());
    }
    if (keyword() != "to") {
      const auto start = moment();
      if (!start) {
        return start.error();
      }
      rule.attributes.emplace_back("start", *start);
    }
    if (!skip("to")) {
      return fail(Errc::invalid_input, "missing 'to'");
    }
    if (ends_operand() && rule.attributes.size() > 1) {
      return rule;
    }
    if (skip("duration")) {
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
    if (!has()) {
      return unexpected();
    }
    const std::string name = take();
    Rule rule{.element = "op_expression", .label = "op-" + name, .attributes = {{"name", name}}};
    constexpr std::string_view kInterval = "interval=";
    if (keyword().starts_with(kInterval)) {
      rule.attributes.emplace_back("interval", take().substr(kInterval.size()));
    }
    return rule;
  }

  /// "defined|not_defined NAME", "NAME COMPARISON [TYPE] VALUE".
  Result<Rule> node_attribute() {
    if (is_one_of(keyword(), {"defined", "not_defined"}) && has(1) &&
        (!is_comparison(1) || ends_operand(2))) {
      const std::string test = take_keyword();
      return Rule{.element = "expression",
                  .attributes = {{"operation", test}, {"attribute", take()}}};
    }
    if (!is_comparison(1)) {
      ++next_;
      Error error = unexpected();
      error.context +=
          ". Write ATTRIBUTE lt|lte|gt|gte|eq|ne VALUE, or defined|not_defined ATTRIBUTE";
      return error;
    }
    const std::string name = take();
    Rule rule{.element = "expression",
              .attributes = {{"operation", take_keyword()}, {"attribute", name}}};
    if (is_type(0)) {
      rule.attributes.emplace_back("type", take_keyword());
    }
    if (!has()) {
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

  Tokens tokens_;
  RuleSubjects subjects_;
  std::size_t next_ = 0;
  int depth_ = 0;
};

void put_attributes(pugi::xml_node element, const Rule::Attributes& attributes) {
  for (const auto& [name, value] : attributes) {
    element.append_attribute(name.c_str()) = value.c_str();
  }
}

std::string quoted_text(const std::string& word) {
  std::ostringstream out;
  out << std::quoted(word);
  return out.str();
}

/// As one token.
std::string word_text(const std::string& word) {
  const bool is_plain = !word.empty() && word.find_first_of(kWhiteSpace) == std::string::npos &&
                        word.find_first_of("()") == std::string::npos && !word.starts_with('"') &&
                        !is_one_of(lower_case(word), {"and", "or"});
  return is_plain ? word : quoted_text(word);
}

/// The name of a node attribute must not look like a date expression or an option of the rule.
std::string name_text(const std::string& name) {
  return equal_ignoring_case(name, "date") || name.contains('=') ? quoted_text(name)
                                                                 : word_text(name);
}

/// The expressions and their parts in the order of the text, with the attributes that have an
/// effect.
void collect_expressions(const pugi::xml_node& element, std::vector<Options>& found) {
  if (element.name() != std::string_view("rule") || element.attribute("id-ref")) {
    Options& attributes = found.emplace_back();
    for (const pugi::xml_attribute attribute : element.attributes()) {
      attributes.emplace(attribute.name(), attribute.value());
    }
    std::erase_if(attributes, [&](const auto& each) {
      return each.first == "id" ||
             (each.first == "type" && element.attribute("attribute") &&
              !element.attribute("value")) ||
             (each.first == "value-source" && each.second == "literal");
    });
  }
  for (const pugi::xml_node child : element.children()) {
    if (child.type() == pugi::node_element) {
      collect_expressions(child, found);
    }
  }
}

}  // namespace

Result<Rule> parse_rule(const Strings& typed, const RuleSubjects& subjects) {
  const std::string text = join(typed, " ");
  if (trimmed(text).empty()) {
    return fail(Errc::invalid_input, "no rule expression was specified");
  }
  // One argument is a word if that makes sense, as in: rack eq 'first floor'.
  auto rule = Parser(tokens_of_words(typed), subjects).parse();
  if (!rule || typed.size() == 1) {
    const auto tokens = tokens_of_text(text);
    rule = tokens ? Parser(*tokens, subjects).parse() : tokens.error();
  }
  if (!rule) {
    return within("'" + text + "' is not a valid rule expression", rule.error());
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
    const std::string until =
        part.child("duration") ? "duration" + joined(part.child("duration")) : end;
    return formatted("date in_range {}{}to{}{}", start, start.empty() ? "" : " ",
                     until.empty() ? "" : " ", until);
  }
  if (kind == "date_expression") {
    return formatted("date {} {}", operation, start + end);
  }
  const std::string name = name_text(part.attribute("attribute").value());
  if (!part.attribute("value")) {
    return operation + " " + name;
  }
  const std::string type = part.attribute("type").value();
  return formatted("{} {} {}{}{}", name, operation, type, type.empty() ? "" : " ",
                   word_text(part.attribute("value").value()));
}

std::string rule_text(const pugi::xml_node& rule) {
  std::string text;
  for (const pugi::xml_node part : rule.children()) {
    if (part.type() != pugi::node_element) {
      continue;
    }
    text += text.empty() ? "" : formatted(" {} ", rule.attribute("boolean-op").as_string("and"));
    text += std::string_view(part.name()) == "rule" ? "(" + rule_text(part) + ")"
                                                    : expression_text(part);
  }
  return text;
}

bool survives_as_text(const pugi::xml_node& rule, const RuleSubjects& subjects) {
  const auto parsed = parse_rule({rule_text(rule)}, subjects);
  if (!parsed) {
    return false;
  }
  const cib::Document empty;
  FreshIds ids(empty);
  pugi::xml_document scratch;
  append_rule(scratch.root(), *parsed, "rule", {}, ids);
  std::vector<Options> before;
  std::vector<Options> after;
  collect_expressions(rule, before);
  collect_expressions(scratch.first_child(), after);
  return before == after;
}

}  // namespace mainstay::cib_edit

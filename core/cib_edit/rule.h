// SPDX-License-Identifier: Apache-2.0
// Rules as they are typed: "pingd lt 1 or not_defined pingd", "date-spec hours=9-16 weekdays=1-5".
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// The subjects that an expression may have, besides times.
struct RuleSubjects {
  bool nodes = false;  ///< their attributes
  bool agents = false;
  bool operations = false;
};

/// An expression, or several joined by "and" or "or".
struct Rule {
  using Attributes = std::vector<std::pair<std::string, std::string>>;

  std::string element = "rule";  ///< else "expression", "date_expression", …
  std::string label = "expr";    ///< by which its id ends
  Attributes attributes{};       ///< of several: boolean-op
  std::string inner{};           ///< "date_spec" or "duration", if it has one
  Attributes inner_attributes{};
  std::vector<Rule> parts{};
};

/// Always a <rule>, also around one expression.
Result<Rule> parse_rule(const Strings& typed, const RuleSubjects& subjects);

/// Appends it with a score of its own, "score" or "score-attribute".
void append_rule(pugi::xml_node parent, const Rule& rule, const std::string& id,
                 const Rule::Attributes& own, FreshIds& ids);

/// "pingd lt 1 or not_defined pingd", of a <rule>; "pingd lt 1", of one expression in it.
std::string rule_text(const pugi::xml_node& rule);
std::string expression_text(const pugi::xml_node& part);

/// Whether parse_rule() makes an equivalent rule from rule_text(). The syntax lacks some features
/// of the XML, such as value-source and id-ref.
bool survives_as_text(const pugi::xml_node& rule, const RuleSubjects& subjects);

}  // namespace mainstay::cib_edit

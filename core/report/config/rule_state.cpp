// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/rule_state.h"

#include <chrono>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/date.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::report {
namespace {

/// For a date_spec that does not match now. Only its years can prove that it will never match
/// again.
RuleState state_by_years(const pugi::xml_node& spec, LocalTime now) {
  pugi::xml_document scratch;
  pugi::xml_node years = scratch.append_child("date_spec");
  const pugi::xml_attribute range = years.append_copy(spec.attribute("years"));
  if (!range || cib::matches_date_spec(years, now)) {
    return RuleState::not_in_effect;
  }
  const std::chrono::year_month_day today(
      std::chrono::floor<std::chrono::days>(now.utc + now.offset));
  return range.as_int() > static_cast<int>(today.year()) ? RuleState::not_yet : RuleState::expired;
}

}  // namespace

RuleState rule_state(const pugi::xml_node& rule, LocalTime now) {
  if (std::string_view(rule.name()) != "rule") {
    return RuleState::unknown_rule;
  }
  const auto dates = rule.select_nodes(".//date_expression");
  if (dates.size() != 1) {
    return RuleState::too_complex;
  }
  const pugi::xml_node expression = dates.first().node();
  if (const pugi::xml_node spec = expression.child("date_spec")) {
    return cib::matches_date_spec(spec, now) ? RuleState::in_effect : state_by_years(spec, now);
  }
  const auto start = cib::parse_date(expression.attribute("start").value(), now);
  auto end = cib::parse_date(expression.attribute("end").value(), now);
  if (const pugi::xml_node duration = expression.child("duration"); start && !end && duration) {
    end = cib::add_duration(*start, duration);
  }
  if (start && now.utc < start->utc) {
    return RuleState::not_yet;
  }
  return end && now.utc > end->utc ? RuleState::expired : RuleState::in_effect;
}

RuleState rule_state(const cib::Document& cib, const std::string& id, LocalTime now) {
  return rule_state(cib_edit::find_by_id(cib, id), now);
}

}  // namespace mainstay::report

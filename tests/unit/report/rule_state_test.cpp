// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/rule_state.h"

#include "core/cib/date.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::report {
namespace {

RuleState at(const std::string& date, const std::string& expressions) {
  cib::Document cib = cib_edit::two_nodes();
  cib_edit::CibChange change;
  change.edits.push_back({.path = "/cib/configuration/crm_config",
                          .xml = "<cluster_property_set id='s'><rule id='r'>" + expressions +
                                 "</rule></cluster_property_set>"});
  cib_edit::must_apply(cib, change);
  const auto now = cib::parse_date(date, LocalTime{});
  EXPECT_TRUE(now) << date;
  return rule_state(cib, "r", now.value_or(LocalTime{}));
}

std::string dates(const std::string& attributes, const std::string& id = "d") {
  return "<date_expression id='" + id + "' " + attributes + "/>";
}

TEST(RuleState, DependsOnBothEnds) {
  const std::string year = dates("operation='in_range' start='2026-01-01' end='2026-12-31'");
  EXPECT_EQ(at("2025-06-01", year), RuleState::not_yet);
  EXPECT_EQ(at("2026-06-01", year), RuleState::in_effect);
  EXPECT_EQ(at("2027-06-01", year), RuleState::expired);
  EXPECT_EQ(at("2027-06-01", dates("operation='lt' end='2026-12-31'")), RuleState::expired);
  EXPECT_EQ(at("2025-06-01", dates("operation='gt' start='2026-12-31'")), RuleState::not_yet);
}

TEST(RuleState, MayReturn) {
  const std::string may =
      "<date_expression id='d' operation='date_spec'><date_spec id='ds' months='5'/>"
      "</date_expression>";
  EXPECT_EQ(at("2026-05-10", may), RuleState::in_effect);
  EXPECT_EQ(at("2026-06-10", may), RuleState::not_in_effect);
}

TEST(RuleState, IsNotGuessed) {
  const std::string one = dates("operation='lt' end='2026-12-31'");
  EXPECT_EQ(at("2026-01-01", one + dates("operation='gt' start='2026-01-01'", "e")),
            RuleState::too_complex);
  EXPECT_EQ(at("2026-01-01", ""), RuleState::too_complex);
  EXPECT_EQ(rule_state(cib_edit::two_nodes(), "r", LocalTime{}), RuleState::unknown_rule);
}

}  // namespace
}  // namespace mainstay::report

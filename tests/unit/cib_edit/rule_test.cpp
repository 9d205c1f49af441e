// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/rule.h"

#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/cib_edit/defaults.h"
#include "core/report/config/resource_text.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using testing::HasSubstr;

/// What is read, written as XML and told again.
std::string reported(const std::string& line) {
  const auto rule = parse_rule(args(line), {.nodes = true, .agents = true, .operations = true});
  if (!rule) {
    return rule.error().context;
  }
  const cib::Document cib = two_nodes();
  FreshIds ids(cib);
  pugi::xml_document scratch;
  append_rule(scratch.root(), *rule, "r", {}, ids);
  return rule_text(scratch.first_child());
}

TEST(Rule, IsToldAsItIsTyped) {
  for (const char* line : {
           "pingd gt 0",
           "rack eq integer 2",
           "defined cpu and rack ne 3 and #uname eq node1",
           "(rack eq 2 or rack eq 3) and defined cpu",
           "date-spec hours=9-16 weekdays=1-5",
           "date gt 2026-01-01",
           "date in_range 2026-01-01 to 2026-12-31",
           "date in_range to 2026-12-31",
           "date in_range 2026-01-01 to duration months=3",
           "resource ocf::Dummy and op monitor interval=10s",
       }) {
    EXPECT_EQ(reported(line), line);
  }
  EXPECT_EQ(reported("a eq 1 or b eq 2 and c eq 3"), "(a eq 1 or b eq 2) and c eq 3");
}

TEST(Rule, SaysWhatIsWrong) {
  EXPECT_EQ(reported("pingd gt"),
            "'pingd gt' is not a valid rule expression: unexpected end of rule");
  EXPECT_THAT(reported("pingd gt 1 2"), HasSubstr("unexpected '2'"));
  EXPECT_THAT(reported("(pingd gt 1"), HasSubstr("missing ')'"));
  EXPECT_THAT(reported("date gt tomorrow"), HasSubstr("'tomorrow' is not an ISO 8601 date"));
  EXPECT_THAT(reported(""), HasSubstr("no rule expression"));
  EXPECT_THAT(reported(std::string(100, '(')), HasSubstr("too many nested parentheses"));
  EXPECT_FALSE(parse_rule(args("pingd gt 0"), {.agents = true}));
}

TEST(Rule, HasTheGrammarOfPcs) {
  for (const auto& [line, text] : std::vector<std::pair<std::string, std::string>>{
           {"date-spec minutes=0-29 seconds=5", ""},
           {"date-spec hours=18-24 monthdays=0-15 years=2030- weeks=-9 months=5-5", ""},
           {"date in_range 2026-01-01 to duration days=3 minutes=1 seconds=30", ""},
           {"date in_range 2026-01-01 to", ""},
           {"date lt 2026-01-31 14:05:00 +01:00 or date gt 2027-01-01 00:00:00 Z", ""},
           {"defined eq 1 and resource ne 2 and op lt 3 and date-spec gt 4 and defined eq", ""},
           {"kind eq string and kind eq string and or Date gt 5",
            R"((kind eq string and kind eq string "and") or "Date" gt 5)"},
           {"Rack EQ Integer 2 AND Not_Defined Cpu", "Rack eq integer 2 and not_defined Cpu"},
           {"DATE IN_RANGE 2026-01-01 TO DURATION days=1",
            "date in_range 2026-01-01 to duration days=1"},
           {"Resource ::Dummy OR Op monitor Interval=5s",
            "resource ::Dummy or op monitor interval=5s"},
           {R"-((site eq "a (b)" or site eq "") and defined x)-", ""}}) {
    EXPECT_EQ(reported(line), text.empty() ? line : text);
  }
  EXPECT_EQ(parse_rule({"a eq 1", "and", "b eq 2"}, {.nodes = true})->parts.size(), 2U);
  EXPECT_EQ(parse_rule({"a", "eq", "1 and b eq 2"}, {.nodes = true})->parts.size(), 1U);
}

TEST(Rule, NamesTheInvalidPart) {
  EXPECT_THAT(reported("date-spec days=1"), HasSubstr("'days' is not a part of 'date-spec'. Use"));
  EXPECT_THAT(reported("date-spec hours=1 hour=2"), HasSubstr("'hour' is not a part"));
  EXPECT_THAT(reported("date-spec minutes=60"), HasSubstr("invalid minutes '60'"));
  EXPECT_THAT(reported("date-spec hours=22-6"), HasSubstr("invalid hours '22-6'"));
  EXPECT_THAT(reported("date-spec hours=1 hours=2"), HasSubstr("'hours' is repeated"));
  EXPECT_THAT(parse_rule({"a eq 1 \"b"}, {.nodes = true}).error().context,
              HasSubstr("a quote is not closed"));
  EXPECT_THAT(parse_rule(args("op monitor"), {.nodes = true}).error().context,
              HasSubstr("cannot use 'op' expressions"));
}

TEST(DefaultSets, HoldAtTheirTime) {
  auto cib = two_nodes();
  must_apply(cib, create_default_set(cib, "rsc_defaults",
                                     args("id=core score=2 meta resource-stickiness=INFINITY rule "
                                          "date-spec hours=9-16")));
  EXPECT_THAT(part(cib, "rsc_defaults"),
              HasSubstr("<meta_attributes id=\"core\" score=\"2\"><rule id=\"core-rule\" "
                        "score=\"INFINITY\" boolean-op=\"and\"><date_expression "
                        "id=\"core-rule-expr\" operation=\"date_spec\"><date_spec "
                        "id=\"core-rule-expr-datespec\" hours=\"9-16\"/></date_expression></rule>"
                        "<nvpair id=\"core-resource-stickiness\""));
  EXPECT_THAT(report::defaults_text({.cib = cib}, "rsc_defaults"),
              HasSubstr("  Rule: boolean-op=and score=INFINITY\n"
                        "    Expression: date-spec hours=9-16\n"));
  must_apply(cib, update_default_set(cib, "rsc_defaults", args("core resource-stickiness=5")));
  EXPECT_THAT(report::defaults_text({.cib = cib}, "rsc_defaults"),
              HasSubstr("resource-stickiness=5"));
  must_apply(cib, delete_default_sets(cib, "rsc_defaults", {"core"}));
  EXPECT_FALSE(delete_default_sets(cib, "rsc_defaults", {"core"}));
}

}  // namespace
}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
// --output-format: commands that make the same again, and JSON that programs of pcs's users read.
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/base/json.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::HasSubstr;

constexpr const char* kConfiguration = R"(
<constraints>
  <rsc_location id="l1" rsc="A" node="node1" score="-50"/>
  <rsc_location id="l2" rsc-pattern="A|B" resource-discovery="never">
    <rule id="l2-rule" boolean-op="or" score="INFINITY">
      <expression id="l2-rule-expr" operation="eq" attribute="site" value="a"/>
      <rule id="l2-rule-rule" boolean-op="and" score="0">
        <expression id="l2-rule-rule-expr" operation="defined" attribute="rack"/>
        <date_expression id="l2-rule-rule-expr-1" operation="gt" start="2026-01-01"/>
      </rule>
    </rule>
  </rsc_location>
  <rsc_colocation id="c1" rsc="A" with-rsc="B" score="5"/>
  <rsc_order id="o1" first="A" then="B" first-action="start" then-action="stop" kind="Optional" symmetrical="false"/>
  <rsc_order id="o2">
    <resource_set id="o2_set" sequential="false"><resource_ref id="A"/><resource_ref id="B"/></resource_set>
    <resource_set id="o2_set-1" role="Promoted"><resource_ref id="C"/></resource_set>
  </rsc_order>
  <rsc_ticket ticket="T" rsc="C" loss-policy="stop" id="t1"/>
</constraints>
<rsc_defaults>
  <meta_attributes id="day" score="2">
    <rule id="day-rule" score="INFINITY" boolean-op="and">
      <date_expression id="day-rule-expr" operation="date_spec"><date_spec id="day-rule-expr-datespec" hours="9-16"/></date_expression>
    </rule>
    <nvpair id="day-resource-stickiness" name="resource-stickiness" value="5"/>
  </meta_attributes>
</rsc_defaults>
<tags><tag id="web"><obj_ref id="B"/><obj_ref id="A"/></tag></tags>
<alerts>
  <alert id="tell" path="/bin/it's me">
    <meta_attributes id="tell-meta_attributes"><nvpair id="tell-meta_attributes-timeout" name="timeout" value="5s"/></meta_attributes>
    <recipient id="me" value="a b"/>
  </alert>
</alerts>)";

class Formats : public testing::Test {
 protected:
  Formats() {
    for (const char* name : {"A", "B", "C"}) {
      cib_edit::must_apply(
          at_.cib,
          cib_edit::create(at_.cib, std::string(name) + " ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
    }
    again_ = at_;  // NOLINT(cppcoreguidelines-prefer-member-initializer): as it is by now
    pugi::xml_document added;
    added.load_string(("<all>" + std::string(kConfiguration) + "</all>").c_str());
    CibChange change;
    for (const pugi::xml_node section : added.document_element().children()) {
      for (const pugi::xml_node element : section.children()) {
        cib_edit::append_to_section(change.edits, at_.cib, section.name(), element);
      }
      cib_edit::must_apply(at_.cib, change);
      change = {};
    }
  }

  std::string text(const std::string& line) const {
    const auto answer = answer_to(at_, cib_edit::args(line));
    EXPECT_TRUE(answer) << line << ": " << answer.error().context;
    return answer ? std::get<std::string>(*answer) : "";
  }
  Json json(const std::string& line) const {
    return parse_json(text(line + " --output-format=json"));
  }

  /// On a cluster that has the resources alone.
  void type_all(const std::string& commands) {
    for (const Strings& line : shell_lines(commands)) {
      type(line);
    }
  }

  Snapshot at_{.cib = cib_edit::two_nodes(), .host = "node1"};
  Snapshot again_;

 private:
  void type(const Strings& line) {
    ASSERT_EQ(line.front(), "mainstay");
    const auto answer = answer_to(again_, {line.begin() + 1, line.end()});
    ASSERT_TRUE(answer) << join(line, " ") << ": " << answer.error().context;
    cib_edit::must_apply(again_.cib, std::get<CibChange>(*answer));
  }
};

TEST_F(Formats, CommandsMakeTheSameAgain) {
  for (const char* shown :
       {"constraint config", "resource defaults", "tag config", "alert config"}) {
    type_all(text(std::string(shown) + " --output-format=cmd"));
  }
  for (const char* name : {"constraints", "rsc_defaults", "tags", "alerts"}) {
    EXPECT_EQ(cib_edit::part(again_.cib, name), cib_edit::part(at_.cib, name));
  }
}

TEST_F(Formats, SayWhatNoCommandMakes) {
  CibChange change;
  change.edits.push_back(
      {.path = "/cib/configuration/constraints",
       .xml = "<rsc_location id='c2' rsc='A' node='node1' score='1' role='Promoted'/>"});
  cib_edit::must_apply(at_.cib, change);
  EXPECT_THAT(text("constraint location config --output-format=cmd"),
              HasSubstr("\n# cannot export constraint c2 as a command: it uses 'role'\n"));
}

TEST_F(Formats, ConstraintsHaveTheirListsAndRules) {
  const Json all = json("constraint config");
  ASSERT_EQ(all["location"].size(), 2U);
  EXPECT_EQ(all["location"][0]["resource_id"], "A");
  EXPECT_TRUE(all["location"][0]["role"].is_null());
  EXPECT_EQ(all["location"][0]["attributes"]["score"], "-50");
  const Json rule = all["location"][1]["attributes"]["rules"][0];
  EXPECT_EQ(rule["as_string"], "site eq a or (defined rack and date gt 2026-01-01)");
  EXPECT_EQ(rule["type"], "RULE");
  EXPECT_EQ(rule["options"], Json({{"boolean-op", "or"}, {"score", "INFINITY"}}));
  EXPECT_EQ(rule["expressions"][1]["expressions"][1]["type"], "DATE_EXPRESSION");
  EXPECT_EQ(all["order"][0]["attributes"]["symmetrical"], false);
  EXPECT_EQ(all["order_set"][0]["resource_sets"][0]["resources_ids"], Json({"A", "B"}));
  EXPECT_EQ(all["ticket"][0]["attributes"]["loss_policy"], "stop");
  const Json orders = json("constraint order config");
  EXPECT_EQ(orders["order"], all["order"]);
  EXPECT_TRUE(orders["location"].empty());
}

TEST_F(Formats, ResourcesStandInTheListOfTheirKind) {
  cib_edit::must_apply(
      at_.cib, std::get<CibChange>(*answer_to(at_, cib_edit::args("resource group add G A B"))));
  cib_edit::must_apply(at_.cib,
                       cib_edit::clone_resource(at_.cib, *cib_edit::parse_clone({"G"}, false)));
  const Json all = json("resource config");
  EXPECT_EQ(all["groups"][0]["member_ids"], Json({"A", "B"}));
  EXPECT_EQ(all["clones"][0]["member_id"], "G");
  ASSERT_EQ(all["primitives"].size(), 3U);
  const Json named = json("resource config A");
  ASSERT_EQ(named["primitives"].size(), 1U);
  const Json primitive = named["primitives"][0];
  EXPECT_EQ(primitive["agent_name"],
            Json({{"standard", "ocf"}, {"provider", "heartbeat"}, {"type", "IPaddr2"}}));
  EXPECT_EQ(primitive["instance_attributes"][0]["nvpairs"][0]["value"], "10.0.0.1");
  EXPECT_EQ(primitive["operations"][0]["interval"], "10s");
  EXPECT_TRUE(primitive["operations"][0]["enabled"].is_null());
}

TEST_F(Formats, OtherPartsHaveTheirs) {
  EXPECT_EQ(json("resource defaults")["meta_attributes"][0]["rule"]["as_string"],
            "date-spec hours=9-16");
  EXPECT_EQ(json("tag config"), Json({{"tags", {{{"id", "web"}, {"idref_list", {"B", "A"}}}}}}));
  EXPECT_EQ(json("alert config")["alerts"][0]["recipients"][0]["value"], "a b");
  EXPECT_EQ(json("node attribute")["nodes"][1]["uname"], "node2");
  EXPECT_TRUE(json("stonith level config")["target_node"].empty());
  EXPECT_TRUE(
      is_usage_error(answer_to(at_, cib_edit::args("tag config --output-format=xml")).error()));
}

}  // namespace
}  // namespace mainstay::cli

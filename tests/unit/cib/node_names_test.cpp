// SPDX-License-Identifier: Apache-2.0
#include "core/cib/node_names.h"

#include <gmock/gmock.h>

#include "core/base/format.h"

namespace mainstay::cib {
namespace {

using Nodes = std::vector<model::Node>;

const Nodes kTwo{{1, "node1"}, {2, "node2"}};

/// <nodes> after the correction.
std::string corrected(const std::string& entries) {
  auto cib = Document::parse(
      "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration>"
      "<crm_config/><nodes>" +
          entries + "</nodes><resources/><constraints/></configuration></cib>",
      "test");
  EXPECT_TRUE(cib) << cib.error().context;
  const Change change = correct_nodes(*cib, kTwo);
  if (!change.empty()) {
    const Status applied = cib->apply(change, {}, WallTime{});
    EXPECT_TRUE(applied) << applied.error().context;
    EXPECT_TRUE(correct_nodes(*cib, kTwo).empty()) << "once is enough";
  }
  const std::string text = cib->compact_text();
  const std::size_t begin = text.find("<nodes>") + 7;
  return text.substr(begin, text.find("</nodes>") - begin);
}

std::string entry(const std::string& id, const std::string& name, const std::string& inside = "") {
  return "<node id=\"" + id + "\" uname=\"" + name + "\"" +
         (inside.empty() ? "/>" : ">" + inside + "</node>");
}

const std::string kStandby =
    R"(<instance_attributes id="a"><nvpair id="b" name="standby" value="on"/></instance_attributes>)";

TEST(CorrectNodes, LeavesWhatAgreesAndWhatIsElsewhere) {
  const std::string good = entry("1", "node1", kStandby) + entry("2", "node2") +
                           entry("9", "node9") + R"(<node id="r" uname="r" type="remote"/>)";
  EXPECT_EQ(corrected(good), good);
}

TEST(CorrectNodes, TheNameOfTheMemberWithThatIdWins) {
  EXPECT_EQ(corrected(entry("1", "node1.example.org", kStandby) + entry("2", "node2.example.org")),
            entry("1", "node1", kStandby) + entry("2", "node2"));
}

TEST(CorrectNodes, JoinsTheTwoEntriesOfOneNode) {
  EXPECT_EQ(corrected(entry("1", "long1", kStandby) + entry("2", "long2") + entry("1", "node1") +
                      entry("2", "node2")),
            entry("1", "node1", kStandby) + entry("2", "node2"));
  EXPECT_EQ(corrected(entry("1", "long1") + entry("1", "node1", kStandby)),
            entry("1", "node1", kStandby));
}

TEST(CorrectNodes, KeepsTheOneEntryWithSettings) {
  EXPECT_EQ(corrected(entry("1", "a") + entry("1", "b", kStandby)), entry("1", "node1", kStandby));
}

TEST(CorrectNodes, CountsNodesAsTheClusterDoes) {
  EXPECT_EQ(corrected(entry("1084752385", "node1", kStandby) + entry("1", "node2")),
            entry("1", "node1", kStandby) + entry("2", "node2"));
  EXPECT_EQ(corrected(entry("1", "node2") + entry("2", "node1")),
            entry("2", "node2") + entry("1", "node1"));
}

/// A configuration from a cluster that went by full names means the same hosts here.
TEST(CorrectNodes, ConstraintsStayWithTheirNode) {
  const auto cib = [](const std::string& one, const std::string& other) {
    return Document::parse(
        formatted(
            R"(<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes>)"
            R"(<node id="1" uname="{0}"/><node id="2" uname="node2"/></nodes><resources>)"
            R"(<primitive id="A" class="ocf" provider="heartbeat" type="Dummy"/></resources>)"
            R"(<constraints><rsc_location id="l" rsc="A" node="{0}" score="5"/>)"
            R"(<rsc_location id="k" rsc="A" node="{1}" score="5"/>)"
            R"(<rsc_location id="m" rsc="A"><rule id="r" score="1"><expression id="e" )"
            R"(attribute="#uname" operation="eq" value="{0}"/></rule></rsc_location></constraints>)"
            R"(<fencing-topology><fencing-level id="f" target="{0}" index="1" devices="A"/>)"
            R"(</fencing-topology></configuration></cib>)",
            one, other),
        "test");
  };
  auto foreign = cib("node1.example.org", "node9");
  ASSERT_TRUE(foreign) << foreign.error().context;
  const Status applied = foreign->apply(correct_nodes(*foreign, kTwo), {}, WallTime{});
  ASSERT_TRUE(applied) << applied.error().context;
  const std::string text = foreign->compact_text();
  EXPECT_EQ(text.find("example.org"), std::string::npos) << text;
  EXPECT_NE(text.find("node9"), std::string::npos) << "nobody knows whom that means";
}

TEST(NodeConflicts, NamesWhatOnlyPeopleCanSettle) {
  const auto conflicts = [](const std::string& nodes, const std::string& resources) {
    const auto cib = Document::parse(
        "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration>"
        "<crm_config/><nodes>" +
            nodes + "</nodes><resources>" + resources +
            "</resources><constraints/></configuration></cib>",
        "test");
    EXPECT_TRUE(cib) << cib.error().context;
    return node_conflicts(*cib, {{{1, "node1"}, 1}, {{2, "node2"}, 1}});
  };
  EXPECT_THAT(conflicts(entry("1", "node1") + entry("9", "node9"), ""), testing::IsEmpty());
  EXPECT_THAT(conflicts(entry("1", "node2") + entry("2", "node1"), ""), testing::IsEmpty());
  EXPECT_THAT(conflicts(entry("1", "long1"), ""),
              testing::ElementsAre(testing::HasSubstr("node 1 is named 'node1' in this cluster but "
                                                      "'long1' in the configuration")));
  const auto clash =
      testing::ElementsAre(testing::HasSubstr("'node2' is the name of both a cluster node and "
                                              "a remote node"));
  EXPECT_THAT(conflicts(R"(<node id="node2" uname="node2" type="remote"/>)", ""), clash);
  EXPECT_THAT(
      conflicts("", R"(<primitive id="node2" class="ocf" provider="pacemaker" type="remote"/>)"),
      clash);
  EXPECT_THAT(conflicts("", R"(<primitive id="VM" class="ocf" provider="heartbeat" type="Dummy">
<meta_attributes id="m"><nvpair id="g" name="remote-node" value="node2"/></meta_attributes>
</primitive>)"),
              clash);
}

}  // namespace
}  // namespace mainstay::cib

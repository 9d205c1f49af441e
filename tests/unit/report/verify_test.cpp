// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/verify.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/cib/digest.h"
#include "core/forecast/fencing_faults.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

Strings verify_lines(const test::Cib& cib) {
  return verify_cib(cib.document(), "test.xml", LocalTime{}).lines;
}

Strings errors(const test::NvPairs& options, const test::Elements& constraints) {
  return verify_lines(
      {.epoch = 1,
       .properties = options,
       .property_set_id = "o",
       .resources = {test::clone("Clone", test::primitive("Inside", "ocf:pacemaker:Dummy")),
                     test::primitive("Other", "ocf:pacemaker:Dummy")},
       .constraints = constraints,
       .sections = {
           test::Element("tags", {}, {test::tag("One", {"Clone"}), test::tag("Two", {"Clone"})})}});
}

const test::NvPairs kNoFencing = {{"stonith-enabled", "false"}};

TEST(Verify, SuggestsResourceDiscoveryForManyProbes) {
  test::Cib cib{.epoch = 1, .properties = kNoFencing, .property_set_id = "o"};
  for (int number = 0; number < 317; ++number) {
    const std::string id = std::to_string(number);
    cib.nodes.push_back(test::Element("node", {{"id", id}, {"uname", "node" + id}}));
    cib.resources.push_back(test::primitive("r" + id));
  }
  EXPECT_THAT(verify_lines(cib), ElementsAre(HasSubstr("100489 probes")));
  for (const std::string id : {"r0", "r1"}) {
    cib.constraints.push_back(
        test::location("l" + id, id, "node1", "0").with({{"resource-discovery", "exclusive"}}));
  }
  EXPECT_THAT(verify_lines(cib), IsEmpty());
}

TEST(Verify, AcceptsACloneMaxAboveTheNumberOfNodes) {
  const auto with = [](const test::NvPairs& meta) {
    return verify_lines(
        {.epoch = 1,
         .properties = kNoFencing,
         .property_set_id = "o",
         .nodes = {test::Element("node", {{"id", "1"}, {"uname", "node1"}})},
         .resources = {test::clone("Clone", test::primitive("Inside")).meta(meta)}});
  };
  EXPECT_THAT(with({{"clone-max", "2000"}}), IsEmpty());
  EXPECT_THAT(with({{"clone-max", "20000"}, {"clone-node-max", "20000"}}),
              ElementsAre(HasSubstr("only 10000 instances"), HasSubstr("clone-max=20000"),
                          HasSubstr("clone-node-max=20000")));
  EXPECT_THAT(with({{"clone-max", "10001"}}),
              ElementsAre(HasSubstr("notice: a count is too high")));
}

TEST(Verify, NamesTheConstraintThatIsIgnored) {
  EXPECT_THAT(errors(kNoFencing, {test::location("Place", "Inside", "node1", "5")}),
              ElementsAre(HasSubstr("Ignoring constraint 'Place', or a part of it: 'Inside'")));
  EXPECT_THAT(errors(kNoFencing, {test::location("Place", "Clone", "node1", "5")}), IsEmpty());
}

TEST(Verify, NamesAColocationOfTwoTags) {
  EXPECT_THAT(errors(kNoFencing, {test::colocation("With", "One", "Two", "5")}),
              ElementsAre(HasSubstr("Ignoring constraint 'With': neither 'One' nor 'Two'")));
}

TEST(Verify, NamesOrderingsThatContradictEachOther) {
  const test::Elements orders = {test::order("A", "Clone", "Other"),
                                 test::order("B", "Other", "Clone")};
  EXPECT_THAT(errors(kNoFencing, orders),
              ElementsAre(HasSubstr("error: Constraint 'B' cannot be satisfied: start Other before "
                                    "start Clone contradicts constraint 'A'; delete one")));
}

Strings complaints_about(const test::Elements& resources, const test::Elements& constraints = {}) {
  return verify_lines({.properties = kNoFencing,
                       .nodes = {test::node(1, "oslo")},
                       .resources = resources,
                       .constraints = constraints});
}

TEST(Verify, SaysWhichAnswerToAFailedStopDoesNotCount) {
  const test::Element web = test::primitive("web");
  EXPECT_THAT(complaints_about({web.op("stop", "0", {{"on-fail", "stop"}})}),
              ElementsAre(HasSubstr("error: Ignoring on-fail=stop for the stop operation of web")));
  EXPECT_THAT(complaints_about({web.op("stop", "0", {{"on-fail", "block"}})}), IsEmpty());
}

TEST(Verify, KnowsTheNodesThatResourcesStandFor) {
  const test::Elements resources = {
      test::primitive("faro", "ocf:pacemaker:remote"),
      test::primitive("vm").meta({{"remote-node", "bergen"}}),
      test::Element("bundle", {{"id", "db"}},
                    {test::Element("podman", {{"image", "x"}, {"replicas", "2"}}),
                     test::Element("network", {{"control-port", "3121"}}), test::primitive("in")}),
      test::primitive("web")};
  const auto on = [](const std::string& node) {
    return test::location("l-" + node, "web", node, "1");
  };
  EXPECT_THAT(
      complaints_about(resources, {on("oslo"), on("faro"), on("bergen"), on("db-1"), on("riga")}),
      ElementsAre(HasSubstr("node 'riga' is not a node of this cluster")));
}

test::Element address(const std::string& id, const std::string& ip) {
  return test::primitive(id, "ocf:heartbeat:IPaddr2").params({{"ip", ip}});
}

TEST(Verify, NamesResourcesThatHaveOneAddress) {
  EXPECT_THAT(complaints_about({address("one", "2001:db8::10"), address("other", "2001:DB8:0::10"),
                                address("third", "2001:db8::11")}),
              ElementsAre(HasSubstr("warning: Resources 'one', 'other' have the same IP address "
                                    "2001:db8::10")));
  const test::Element one = address("one", "10.0.0.1");
  const test::Element spare = address("spare", "10.0.0.1");
  const test::NvPairs stopped = {{"target-role", "Stopped"}};
  EXPECT_THAT(complaints_about({test::clone("all", one)}), IsEmpty());
  const auto is_notice = ElementsAre(HasSubstr("notice: resources 'one', 'spare' manage the same"));
  EXPECT_THAT(complaints_about({one, spare.meta(stopped)}), is_notice);
  EXPECT_THAT(complaints_about({one, test::group("g", {spare}).meta(stopped)}), is_notice);
}

TEST(Verify, TakesAWatchdogForFencing) {
  EXPECT_THAT(errors({}, {}), SizeIs(4));
  EXPECT_THAT(errors({{"have-watchdog", "true"}}, {}), IsEmpty());
}

/// A cluster of node1 and node2 with an address, and these devices.
Strings faults_of(const test::Elements& devices, const test::Elements& constraints = {}) {
  return verify_lines({.nodes = test::nodes(2), .resources = devices, .constraints = constraints});
}

test::Element device_for(const std::string& node, const std::string& name = "method",
                         const std::string& value = "onoff") {
  return test::primitive("ipmi-" + node, "stonith:fence_ipmilan")
      .params({{"pcmk_host_list", node}, {name, value}});
}

TEST(Verify, FindsTheClassicMistakesOfFencing) {
  const test::Element delayed = device_for("node1", "pcmk_delay_base", "5s");
  EXPECT_THAT(faults_of({delayed, device_for("node2")}), IsEmpty());
  EXPECT_THAT(faults_of({delayed}), ElementsAre(HasSubstr("warning: no device can fence node2")));
  EXPECT_THAT(faults_of({device_for("node1"), device_for("node2")}), IsEmpty());
  EXPECT_THAT(faults_of({delayed, device_for("node2")},
                        {test::location("l", "ipmi-node2", "node1", "-INFINITY")}),
              ElementsAre(HasSubstr("no other online node is allowed to run ipmi-node2")));
}

TEST(Verify, AsksOnlyAgentsWhoseParametersHaveNotWorkedYet) {
  const std::string digest = cib::parameters_digest(
      model::Values{{"method", "onoff"}, {"pcmk_host_list", "node1"}}, {}, {});
  const auto untried = [&](const std::string& method, int code) {
    const test::Element device = device_for("node1", "method", method);
    const test::HistoryOp start{
        .task = "start",
        .call = 3,
        .rc = code,
        .attributes = {{"op-digest", digest}, {"transition-key", ""}, {"transition-magic", ""}}};
    const test::Cib cib{.nodes = test::nodes(2),
                        .resources = {device},
                        .status = {test::node_state(2).history(device, {start})}};
    const cib::Document document = cib.document();
    const auto state = scheduler::read_cluster_state(document.root(), LocalTime{});
    EXPECT_TRUE(state);
    return forecast::untried_devices(*state);
  };
  EXPECT_THAT(untried("onoff", 0), IsEmpty());
  EXPECT_THAT(untried("onoff", 1), ElementsAre("ipmi-node1"));
  EXPECT_THAT(untried("cycle", 0), ElementsAre("ipmi-node1"));
}

}  // namespace
}  // namespace mainstay::report

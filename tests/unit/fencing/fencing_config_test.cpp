// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/fencing_config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cib/excerpt.h"
#include "tests/support/cib_builder.h"

namespace mainstay::fencing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

test::Element device_resource(const std::string& id) {
  return test::primitive(id, "stonith:fence_ipmilan").params({{"pcmk_host_list", "node2"}});
}

FencingConfig read(const test::Elements& resources, const test::Elements& constraints,
                   const test::Elements& sections, const std::string& target) {
  const test::Cib cib{
      .epoch = 1,
      .quorate = true,
      .properties = {{"stonith-timeout", "45s"}},
      .nodes = {test::node(1), test::node(2).params({{"rack", "left"}}), test::node(3)},
      .resources = resources,
      .constraints = constraints,
      .sections = sections,
      .status = {
          test::node_state(1), test::node_state(2, test::kLost),
          test::node_state(3).history(device_resource("ipmi2"),
                                      {{.id = "ipmi2_last_0", .task = "start", .call = 2}})}};
  const auto config = read_fencing_config(cib.document(), target, {});
  EXPECT_TRUE(config);
  return *config;
}

TEST(FencingConfigs, DevicesMayRunWhereNoConstraintForbidsIt) {
  const FencingConfig config =
      read({device_resource("ipmi2"), device_resource("pdu"),
            device_resource("off").meta({{"target-role", "Stopped"}})},
           {test::location("l", "pdu", "node1", "-INFINITY")}, {}, "node2");
  ASSERT_EQ(config.devices.size(), 2U);
  EXPECT_EQ(config.devices[0].id, "ipmi2");
  EXPECT_THAT(config.devices[0].places,
              ElementsAre("node3", "node1"));  // first where it is started
  EXPECT_EQ(config.devices[0].parameters.at("pcmk_host_list"), "node2");
  EXPECT_THAT(config.devices[1].places, ElementsAre("node3"));
  EXPECT_EQ(config.timeout, Duration{45'000});
  EXPECT_THAT(config.levels, IsEmpty());
}

TEST(FencingConfigs, ATargetRunsNoDeviceAgainstItself) {
  EXPECT_THAT(read({device_resource("ipmi2")}, {}, {}, "node3").devices[0].places,
              ElementsAre("node1"));
}

TEST(FencingConfigs, TheTopologyOfANameComesBeforeOthers) {
  const test::Element rack = test::fencing_level("4", 1, "", "rack")
                                 .with({{"target-attribute", "rack"}, {"target-value", "left"}});
  const test::Element topology = test::fencing_topology(
      {test::fencing_level("1", 1, "", "pdu").with({{"target-pattern", "node.*"}}),
       test::fencing_level("2", 2, "node2", "pdu1,pdu2"),
       test::fencing_level("3", 1, "node2", "ipmi2"), rack});
  const FencingConfig named = read({device_resource("ipmi2")}, {}, {topology}, "node2");
  EXPECT_THAT(named.levels, ElementsAre(Level{1, {"ipmi2"}}, Level{2, {"pdu1", "pdu2"}}));
  EXPECT_THAT(read({device_resource("ipmi2")}, {}, {topology}, "node1").levels,
              ElementsAre(Level{1, {"pdu"}}));
  const test::Element by_attribute = test::fencing_topology({rack});
  EXPECT_THAT(read({device_resource("ipmi2")}, {}, {by_attribute}, "node2").levels,
              ElementsAre(Level{1, {"rack"}}));
  EXPECT_THAT(read({device_resource("ipmi2")}, {}, {by_attribute}, "node1").levels, IsEmpty());
}

TEST(FencingConfigs, OfTwoHalvesTheMoreImportantIsFencedLater) {
  const auto delay = [](const std::string& priority, bool peer_is_there) {
    const test::Element db = test::primitive("db").meta({{"priority", priority}});
    const test::Element peer = test::node_state(2, peer_is_there ? test::kOnline : test::kLost)
                                   .history(db, {{.id = "db_last_0", .task = "start", .call = 2}});
    const test::Cib cib{.epoch = 1,
                        .quorate = true,
                        .properties = {{"priority-fencing-delay", "15s"}},
                        .nodes = test::nodes(2),
                        .resources = {db, device_resource("ipmi")},
                        .status = {test::node_state(1), peer}};
    return read_fencing_config(cib.document(), "node2", {})->delay;
  };
  EXPECT_EQ(delay("10", false), Duration{15'000});
  EXPECT_EQ(delay("0", false), Duration{0});
  EXPECT_EQ(delay("10", true), Duration{0});
}

TEST(FencingConfigs, InAnOptInClusterADeviceRunsOnlyWhereAConstraintAllowsIt) {
  const test::Cib cib{.properties = {{"symmetric-cluster", "false"}},
                      .nodes = test::nodes(3),
                      .resources = {device_resource("ipmi")},
                      .constraints = {test::location("l", "ipmi", "node3", "0")},
                      .status = {test::node_state(1), test::node_state(2), test::node_state(3)}};
  const Device device = read_fencing_config(cib.document(), "node2", {})->devices.at(0);
  EXPECT_THAT(device.places, ElementsAre("node3"));
  EXPECT_FALSE(device.runs_on_target);
}

TEST(FencingConfigs, TheInstancesOfACloneAreOneDevice) {
  const auto devices = read({test::clone("all", device_resource("pdu"))}, {}, {}, "node2").devices;
  ASSERT_EQ(devices.size(), 1U);
  EXPECT_EQ(devices[0].id, "pdu");
}

TEST(FencingConfigs, ADeviceMayRequireTheInstalledScript) {
  for (const std::string implementation : {"shell", "native"}) {
    const auto device = device_resource("pdu").meta({{"agent-implementation", implementation}});
    EXPECT_EQ(read({device}, {}, {}, "node2").devices.at(0).force_shell, implementation == "shell");
  }
}

TEST(FencingConfigs, ARuleGivesOneNodeOtherParameters) {
  const test::Element route =
      test::nvset("instance_attributes", "route", {{"ip", "second"}})
          .with({{"score", "2"}})
          .add({test::rule("r", "0", test::expression("e", "#uname", "eq", "node3"))});
  const test::Element pdu = test::primitive("pdu", "stonith:fence_apc").params({{"ip", "first"}});
  const Device device = read({pdu.add({route})}, {}, {}, "node2").devices.at(0);
  EXPECT_EQ(as_on_node(device, "node1").parameters.at("ip"), "first");
  EXPECT_EQ(as_on_node(device, "node3").parameters.at("ip"), "second");
}

TEST(FencingConfigs, AnInvalidLevelIsIgnored) {
  const auto level = [](const std::string& id, const test::XmlAttributes& target) {
    return test::fencing_level(id, 1, "", "wrong").with(target);
  };
  const test::Element topology = test::fencing_topology(
      {level("no-target", {}), level("pattern", {{"target-pattern", "node("}}),
       level("no-value", {{"target-attribute", "row"}}),
       level("unset", {{"target-attribute", "row"}, {"target-value", "left"}}),
       test::fencing_level("low", 0, "node2", "wrong"),
       test::fencing_level("high", 10, "node2", "wrong"),
       test::fencing_level("valid", 9, "", "pdu1, pdu2,").with({{"target-pattern", "2$"}})});
  EXPECT_THAT(read({}, {}, {topology}, "node2").levels, ElementsAre(Level{9, {"pdu1", "pdu2"}}));
}

TEST(FencingConfigs, OtherResourcesOfALargeCibDoNotChangeTheResult) {
  test::Elements resources{device_resource("ipmi2"), device_resource("pdu")};
  const test::Elements constraints{test::location("l", "pdu", "node1", "-INFINITY")};
  const FencingConfig small = read(resources, constraints, {}, "node2");
  for (std::size_t number = 0; number < cib::kLargeCib; ++number) {
    resources.push_back(test::primitive("service" + std::to_string(number)));
  }
  EXPECT_EQ(read(resources, constraints, {}, "node2").devices, small.devices);
}

}  // namespace
}  // namespace mainstay::fencing

// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/choice.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <utility>

namespace mainstay::fencing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

Device device(const std::string& id, std::vector<std::string> places, model::Values more = {}) {
  more["pcmk_host_list"] = "node2";
  return {.id = id,
          .agent = {"stonith", "", "fence_x"},
          .parameters = more,
          .places = std::move(places)};
}

using World = std::function<Outcome(const Attempt&)>;

/// Everything that is tried until the end, as "action device@node".
std::vector<std::string> life(Fencing& fencing, const FencingConfig& config, const World& world,
                              Next& end) {
  std::vector<std::string> tried;
  while (true) {
    end = next(fencing, config, 0);
    const auto* attempt = std::get_if<Attempt>(&end);
    if (attempt == nullptr) {
      return tried;
    }
    tried.push_back(attempt->action + " " + attempt->device + "@" + attempt->executor);
    fencing.attempts.push_back(*attempt);
    EXPECT_EQ(next(fencing, config, 0), Next(Wait{}));
    fencing.attempts.back().outcome = world(*attempt);
    fencing.attempts.back().reason = "no answer";
  }
}

/// The same for the steps that follow a reboot that has succeeded.
std::vector<std::string> power_on(Fencing& reboot, const FencingConfig& config,
                                  const World& world) {
  std::vector<std::string> tried;
  for (Next step = next_power_on(reboot, config); std::holds_alternative<Attempt>(step);
       step = next_power_on(reboot, config)) {
    Attempt& attempt = reboot.attempts.emplace_back(std::get<Attempt>(step));
    tried.push_back(attempt.action + " " + attempt.device + "@" + attempt.executor);
    attempt.outcome = world(attempt);
  }
  return tried;
}

Outcome good(const Attempt&) {
  return Outcome::succeeded;
}
Outcome bad(const Attempt&) {
  return Outcome::failed;
}

Fencing reboot() {
  return {.id = "1", .target = "node2", .action = "reboot"};
}

TEST(FencingChoice, WithoutTopologyTheFirstDeviceThatSucceedsIsEnough) {
  const FencingConfig config{.devices = {device("a", {"node3", "node1"}), device("b", {"node1"})}};
  Fencing fencing = reboot();
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("reboot a@node3"));
  EXPECT_EQ(end, Next(Succeeded{"node3"}));
  fencing = reboot();
  EXPECT_THAT(life(fencing, config, bad, end),
              ElementsAre("reboot a@node3", "reboot b@node1", "reboot a@node1"));
  EXPECT_EQ(std::get<Failed>(end).reason,
            "a from node3: no answer; b from node1: no answer; a from node1: no answer");
}

TEST(FencingChoice, AnOperatorCannotSkipTheWatchdogsDelay) {
  Device watchdog = device(kWatchdog, {"node1"}, {{"pcmk_delay_base", "20s"}});
  watchdog.kind = DeviceKind::watchdog;
  Fencing fencing = reboot();
  fencing.timing.skips_device_delays = true;
  EXPECT_EQ(std::get<Attempt>(next(fencing, {.devices = {watchdog}}, 0)).delay, Duration{20'000});
}

TEST(FencingChoice, ADeviceOfALevelIsTriedFromAnotherNodeIfOneLacksItsAgent) {
  const FencingConfig config{.devices = {device("a", {"node1", "node3"})}, .levels = {{1, {"a"}}}};
  Fencing fencing = reboot();
  fencing.attempts.push_back(std::get<Attempt>(next(fencing, config, 0)));
  fencing.attempts.back().outcome = Outcome::failed;
  fencing.attempts.back().declined = true;
  EXPECT_FALSE(reached_device(fencing));
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("reboot a@node3"));
}

TEST(FencingChoice, AnOperatorsOnForAnOfflineNodeUsesEachFabricDevice) {
  FencingConfig config{
      .devices = {device("a", {"node1"}), device("b", {"node1"}), device("c", {"node1"})},
      .by_operator = true};
  config.devices[1].unfences = true;
  Fencing fencing{.id = "1", .target = "node2", .action = "on"};
  Next end;
  EXPECT_THAT(life(fencing, config, good, end),
              ElementsAre("on a@node1", "on b@node1", "automatic-on c@node1"));
  EXPECT_EQ(end, Next(Succeeded{"node1"}));
}

TEST(FencingChoice, ARebootSucceedsWhenTheTargetIsOffAndEachNodeTriesToSwitchItOn) {
  const FencingConfig config{.devices = {device("a", {"node3", "node1"}), device("b", {"node1"})},
                             .levels = {{1, {"a", "b"}}}};
  Fencing fencing = reboot();
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("off a@node3", "off b@node1"));
  EXPECT_EQ(end, Next(Succeeded{"node1"}));
  const auto only_b = [](const Attempt& it) {
    return it.device == "a" ? Outcome::failed : Outcome::succeeded;
  };
  EXPECT_THAT(power_on(fencing, config, only_b),
              ElementsAre("on a@node3", "on a@node1", "on b@node1"));
  EXPECT_EQ(next_power_on(fencing, config),
            Next(Failed{"a from node3: failed; a from node1: failed"}));
}

TEST(FencingChoice, ALaterOffCancelsThePowerOn) {
  const FencingConfig config{.devices = {device("a", {"node1"})}};
  Fencing fencing = reboot();
  Next end;
  life(fencing, config, good, end);
  EXPECT_TRUE(std::holds_alternative<Attempt>(next_power_on(fencing, config)));
  fencing.action = "off";
  EXPECT_EQ(next_power_on(fencing, config), Next(Succeeded{}));
}

TEST(FencingChoice, OnlyAnOperatorSwitchesANodeOnByAPowerDevice) {
  FencingConfig config{.devices = {device("a", {"node1"})}};
  Fencing fencing{.id = "1", .target = "node2", .action = "on"};
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre());
  config.by_operator = true;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("on a@node1"));
}

TEST(FencingChoice, OneOfTwoOutletsDoesNotProveThatTheTargetIsOff) {
  const FencingConfig config{
      .devices = {device("a", {"node1"}), device("b", {"node1"}), device("c", {"node1"})},
      .levels = {{1, {"a"}}, {2, {"b", "c"}}}};
  EXPECT_TRUE(proves_target_off(config.devices[0], config));
  EXPECT_FALSE(proves_target_off(config.devices[1], config));
}

TEST(FencingChoice, EachNodeUsesItsOwnParameters) {
  FencingConfig config{.devices = {device("a", {"node3", "node1"})}};
  config.devices[0].parameters_by_node["node3"] = {{"pcmk_host_list", "node1"}};
  Fencing fencing = reboot();
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("reboot a@node1"));
}

TEST(FencingChoice, ADeviceThatIsSilentIsNotAskedByOthers) {
  const FencingConfig config{.devices = {device("a", {"node3", "node1"})}};
  Fencing fencing = reboot();
  Next end;
  const auto silent = [](const Attempt&) { return Outcome::timed_out; };
  EXPECT_THAT(life(fencing, config, silent, end), ElementsAre("reboot a@node3"));
  EXPECT_TRUE(std::holds_alternative<Failed>(end));
}

TEST(FencingChoice, WhoeverIsLostWithItsAgentIsFollowedByAnotherNode) {
  FencingConfig config{.devices = {device("a", {"node3", "node1"})}, .levels = {{1, {"a"}}}};
  for (const bool topology : {true, false}) {
    Fencing fencing = reboot();
    fencing.attempts = {
        {.device = "a", .action = "reboot", .executor = "node3", .outcome = Outcome::lost}};
    FencingConfig now = config;
    now.devices[0].places = {"node1"};
    now.levels.resize(topology ? 1 : 0);
    Next end;
    EXPECT_THAT(life(fencing, now, good, end), ElementsAre("reboot a@node1"));
    EXPECT_EQ(end, Next(Succeeded{"node1"}));
  }
}

TEST(FencingChoice, TheNextLevelFollowsWhereOneDeviceFails) {
  const FencingConfig config{
      .devices = {device("ipmi", {"node1"}), device("pdu1", {"node1"}), device("pdu2", {"node3"})},
      .levels = {{1, {"ipmi"}}, {2, {"pdu1", "pdu2"}}}};
  Fencing fencing = reboot();
  Next end;
  const auto dead_bmc = [](const Attempt& it) {
    return it.device == "ipmi" ? Outcome::failed : Outcome::succeeded;
  };
  EXPECT_THAT(life(fencing, config, dead_bmc, end),
              ElementsAre("reboot ipmi@node1", "off pdu1@node1", "off pdu2@node3"));
  EXPECT_THAT(power_on(fencing, config, good), ElementsAre("on pdu1@node1", "on pdu2@node3"));
  EXPECT_TRUE(std::holds_alternative<Succeeded>(end));
  const auto half = [](const Attempt& it) {
    return it.device == "pdu1" ? Outcome::succeeded : Outcome::failed;
  };
  fencing = reboot();
  EXPECT_THAT(life(fencing, config, half, end),
              ElementsAre("reboot ipmi@node1", "off pdu1@node1", "off pdu2@node3"));
  EXPECT_TRUE(std::holds_alternative<Failed>(end));
}

TEST(FencingChoice, ThatATargetDoesNotComeBackOnIsNoFailure) {
  const FencingConfig config{.devices = {device("a", {"node1"}), device("b", {"node1"})},
                             .levels = {{1, {"a", "b"}}}};
  Fencing fencing = reboot();
  Next end;
  const auto no_on = [](const Attempt& it) {
    return it.action == "on" ? Outcome::timed_out : Outcome::succeeded;
  };
  EXPECT_EQ(life(fencing, config, no_on, end).size(), 2U);
  EXPECT_EQ(end, Next(Succeeded{"node1"}));
  FencingConfig stays = config;
  stays.devices[0].parameters["pcmk_reboot_action"] = "off";
  fencing = reboot();
  EXPECT_THAT(life(fencing, stays, good, end), ElementsAre("off a@node1", "off b@node1"));
  EXPECT_THAT(power_on(fencing, stays, good), ElementsAre("on b@node1"));
}

TEST(FencingChoice, WhatWasAskedForOffIsNotDoneWithAReboot) {
  const FencingConfig config{.devices = {device("a", {"node1"})}};
  Fencing fencing = reboot();
  Next end;
  life(fencing, config, good, end);
  fencing.action = "off";
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("off a@node1"));
}

TEST(FencingChoice, WithoutADeviceItSaysWhy) {
  const auto reason = [](const FencingConfig& config) {
    return std::get<Failed>(next(reboot(), config, 0)).reason;
  };
  EXPECT_EQ(reason({}), "no device can fence node2");
  EXPECT_THAT(reason({.devices = {device("a", {})}}),
              HasSubstr("no other online node is allowed to run a"));
  Device other = device("b", {"node1"});
  other.parameters["pcmk_host_list"] = "node1";
  EXPECT_EQ(reason({.devices = {other}}), "no device can fence node2");
  EXPECT_THAT(
      reason({.devices = {other}, .levels = {{1, {"b"}}}}),
      HasSubstr("b is in the node's fencing topology, but is configured only for other nodes"));
}

TEST(FencingChoice, ADeviceWithoutTargetsIsAskedForThem) {
  Device xen = device("xen", {"node3", "node1"});
  xen.parameters.clear();
  const FencingConfig config{.devices = {xen}};
  Fencing fencing = reboot();
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("list xen@node3", "reboot xen@node3"));
  fencing = reboot();
  const auto only_node1_reaches_it = [](const Attempt& it) {
    return it.executor == "node1" ? Outcome::succeeded : Outcome::failed;
  };
  EXPECT_THAT(life(fencing, config, only_node1_reaches_it, end),
              ElementsAre("list xen@node3", "list xen@node1", "reboot xen@node1"));
  EXPECT_EQ(end, Next(Succeeded{"node1"}));
  fencing = reboot();
  EXPECT_THAT(life(fencing, config, bad, end), ElementsAre("list xen@node3", "list xen@node1"));
  EXPECT_TRUE(std::holds_alternative<Failed>(end));
}

TEST(FencingChoice, ANodeUnfencesItselfWithEachDeviceThatGuardsSomething) {
  Device disks = device("disks", {"node1"});
  disks.unfences = true;
  Device others = disks;
  others.id = "others";
  const FencingConfig config{.devices = {device("ipmi", {"node1"}), disks, others}};
  Fencing fencing{.id = "1", .target = "node2", .action = "on"};
  Next end;
  EXPECT_THAT(life(fencing, config, good, end), ElementsAre("on disks@node2", "on others@node2"));
  EXPECT_TRUE(std::holds_alternative<Succeeded>(end));
  fencing.attempts.clear();
  EXPECT_THAT(life(fencing, config, bad, end), ElementsAre("on disks@node2"));
  EXPECT_TRUE(std::holds_alternative<Failed>(end));
}

TEST(FencingChoice, TheClustersOwnDelayIsWaitedOnce) {
  const FencingConfig config{.devices = {device("a", {"node1"}), device("b", {"node1"})},
                             .delay = Duration{15'000}};
  Fencing fencing = reboot();
  Next end;
  life(fencing, config, bad, end);
  EXPECT_EQ(fencing.attempts[0].delay, Duration{15'000});
  EXPECT_EQ(fencing.attempts[1].delay, Duration{0});
}

TEST(FencingChoice, ARebootByFabricDevicesLeavesThemOff) {
  FencingConfig config{
      .devices = {device("a", {"node1"}), device("b", {"node1"}), device("pdu", {"node1"})},
      .levels = {{1, {"a", "b", "pdu"}}}};
  config.devices[0].unfences = config.devices[1].unfences = true;
  Fencing fencing = reboot();
  Next end;
  EXPECT_THAT(life(fencing, config, good, end),
              ElementsAre("off a@node1", "off b@node1", "off pdu@node1"));
  EXPECT_THAT(power_on(fencing, config, good), ElementsAre("on pdu@node1"));
  EXPECT_EQ(end, Next(Succeeded{"node1"}));
}

TEST(FencingChoice, AResourceNamedWatchdogIsNotTheBuiltInDevice) {
  FencingConfig config{.devices = {device(kWatchdog, {"node1"}), device(kWatchdog, {"node1"})}};
  config.devices[1].kind = DeviceKind::watchdog;
  Fencing fencing = reboot();
  Next end;
  life(fencing, config, bad, end);
  ASSERT_EQ(fencing.attempts.size(), 2U);
  EXPECT_EQ(fencing.attempts[0].kind, DeviceKind::agent);
  EXPECT_EQ(fencing.attempts[1].kind, DeviceKind::watchdog);
}

Device for_other_nodes(Device device) {
  device.parameters["pcmk_host_list"] = "node9";
  return device;
}

TEST(FencingChoice, AnOperatorsOnForAMemberUnfencesItIfItHasAFabricDevice) {
  Device disks = device("disks", {"node1"});
  disks.unfences = true;
  Device foreign = for_other_nodes(disks);
  foreign.id = "foreign";
  const auto tried = [](std::vector<Device> devices) {
    Fencing fencing{.id = "1", .target = "node2", .session = "7", .action = "on"};
    Next end;
    return life(fencing, {.devices = std::move(devices), .by_operator = true}, good, end);
  };
  const Device ipmi = device("ipmi", {"node1"});
  EXPECT_THAT(tried({ipmi, foreign, disks}), ElementsAre("on disks@node2"));
  EXPECT_THAT(tried({ipmi, foreign, device("banned", {})}), ElementsAre("on ipmi@node1"));
}

TEST(FencingChoice, TheWatchdogCannotSwitchANodeOn) {
  FencingConfig config{.devices = {device(kWatchdog, {"node1"})}, .by_operator = true};
  config.devices[0].kind = DeviceKind::watchdog;
  const Fencing on{.id = "1", .target = "node2", .action = "on"};
  EXPECT_TRUE(std::holds_alternative<Failed>(next(on, config, 0)));
}

TEST(FencingChoice, AnOperatorCanSkipTheDelayOfAnAgent) {
  Fencing fencing = reboot();
  fencing.timing.skips_device_delays = true;
  const FencingConfig config{.devices = {device("a", {"node1"}, {{"pcmk_delay_base", "20s"}})}};
  EXPECT_EQ(std::get<Attempt>(next(fencing, config, 0)).delay, Duration{0});
}

TEST(FencingChoice, AFailureNamesEachDeviceOfTheTopologyThatCannotBeUsed) {
  const FencingConfig config{.devices = {for_other_nodes(device("foreign", {"node1"})),
                                         device("banned", {}), device("unlisted", {"node1"})},
                             .levels = {{1, {"deleted"}}, {2, {"foreign"}}, {3, {"banned"}}}};
  EXPECT_EQ(std::get<Failed>(next(reboot(), config, 0)).reason,
            "no device can fence node2: foreign is in the node's fencing topology, but is "
            "configured only for other nodes; no other online node is allowed to run banned");
}

TEST(FencingChoice, TheNumberOfAttemptsIsLimited) {
  FencingConfig config;
  for (int number = 0; number < 100; ++number) {
    config.devices.push_back(device(std::to_string(number), {"node1"}));
  }
  Fencing fencing = reboot();
  Next end;
  EXPECT_EQ(life(fencing, config, bad, end).size(), 64U);
  EXPECT_TRUE(std::holds_alternative<Failed>(end));
}

}  // namespace
}  // namespace mainstay::fencing

// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:portblock: the rules of both iptables backends, and the state file.
#include <fstream>

#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

/// Replaces iptables with a wrapper that runs the backend named in /run/ipt/backend. iptables 1.8.9
/// lists protocols as numbers, so the script finds no rule. The wrapper lists their names instead,
/// as other releases do.
void build_iptables() {
  shell("mkdir /run/ipt && cd /run/ipt && echo nft >backend && cp /usr/sbin/xtables-*-multi .");
  std::ofstream("/run/ipt/iptables") << R"sh(#!/bin/sh
read backend </run/ipt/backend
case " $* " in
  *" -L "*) /run/ipt/xtables-$backend-multi iptables "$@" | sed 's/^\(DROP *\)6 /\1tcp /; s/^\(DROP *\)17 /\1udp /' ;;
  *) exec /run/ipt/xtables-$backend-multi iptables "$@" ;;
esac
)sh";
  shell("chmod 755 /run/ipt/iptables && mount --bind /run/ipt/iptables /usr/sbin/iptables");
}

const Agent kPortblock{
    .provider = "heartbeat",
    .type = "portblock",
    .plugin = "portblock",
    .build = build_iptables,
    .look = []() -> nlohmann::json { return output_of("iptables -S; ls /run/resource-agents"); },
    .story = {"probe", "start", "monitor", "start", "stop", "monitor", "stop"},
    .common = {{"protocol", "tcp"}, {"portno", "80"}, {"action", "block"}},
    .left_to_script = {"tickle_dir", "sync_script"},
    .missing = []() -> std::string {
      const std::string works = output_of(
          "unshare -n sh -c 'for b in nft legacy; do iptables-$b -w -I INPUT -p tcp -m multiport "
          "--dports 1 -j DROP || exit; done; echo yes' 2>/dev/null");
      return works.empty() ? "iptables with both backends" : "";
    },
};

const Parameters kUnblock = {{"action", "unblock"}};
const std::string kInsertRule = "!iptables -I INPUT -p tcp -m multiport --dports 80 -j DROP";
const Story kByBoth = {"start",       "other:monitor", "other:stop", "monitor",
                       "other:start", "monitor",       "stop"};

Story with_legacy_backend(Story story) {
  story.insert(story.begin(), "!echo legacy >/run/ipt/backend");
  return story;
}

Case declined_case(const std::string& name, const std::string& parameter, const char* value) {
  return {.name = name, .parameters = {{parameter, value}}, .story = {"start"}, .declined = true};
}

const std::vector<Case> kPortblockCases = {
    {"Block"},
    {"Unblock", {{"action", "unblock"}, {"direction", "out"}, {"ip", "10.1.0.0/16"}}},
    {"ServedByBoth",
     {{"protocol", "udp"}, {"portno", "137,8000:8010"}, {"ip", "10.1.0.1"}, {"direction", "both"}},
     kByBoth},
    {"ServedByBothWithLegacyBackend", kUnblock, with_legacy_backend(kByBoth)},
    {"RuleRemovedByUnblock", {}, {"validate-all", "start", "!iptables -F", "monitor", "stop"}},
    {"RuleWithoutStateFile", {}, {kInsertRule, "probe", "stop"}},
    {"BlockedAgain", kUnblock, {"start", kInsertRule, "monitor", "start"}},
    {"OneOfTwoRules", {{"direction", "both"}}, {kInsertRule, "probe", "start"}},
    {"KeepsOtherRules", {{"portno", "80,81"}}, {kInsertRule, "probe", "start", "stop"}},
    {.name = "NoPort",
     .parameters = {{"portno", ""}},
     .story = {"validate-all", "probe", "start", "stop"},
     .ours = kNothingToStop},
    declined_case("Reset", "reset_local_on_unblock_stop", "true"),
    declined_case("OtherProtocol", "protocol", "sctp"),
    declined_case("OtherAction", "action", "drop"),
    declined_case("OtherDirection", "direction", "none"),
    declined_case("OctalPort", "portno", "080"),
    declined_case("ReversedRange", "portno", "90:80"),
    declined_case("HostPrefix", "ip", "10.1.0.1/32"),
    declined_case("HostBits", "ip", "10.1.0.1/16"),
};

INSTANTIATE_TEST_SUITE_P(Portblock, Parity,
                         ::testing::ValuesIn(all_of(kPortblock, kPortblockCases)), name_of);
INSTANTIATE_TEST_SUITE_P(Portblock, MetaData, ::testing::Values(&kPortblock));

TEST(Portblock, RemovesEveryCopyOfItsRule) {
  if (const std::string lacking = kPortblock.missing(); !lacking.empty()) {
    GTEST_SKIP() << "missing here: " << lacking;
  }
  const auto told = tell_natively(
      kPortblock,
      {"", kUnblock, {"!umount /usr/sbin/iptables", kInsertRule, kInsertRule, "start"}});
  EXPECT_EQ(told.at(0)["code"], 0);
  EXPECT_EQ(told.at(0)["state"], "-P INPUT ACCEPT\n-P FORWARD ACCEPT\n-P OUTPUT ACCEPT\nR\n");
}

}  // namespace
}  // namespace mainstay::parity

// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:ethmonitor: an interface whose peer is in another network namespace.
#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

/// Without IPv6, the link is silent unless a case sends packets.
void build_silent_link() {
  build_attribute_tools();
  shell(R"(set -e; ip netns add peer
    silence='echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6'
    sh -c "$silence"; ip netns exec peer sh -c "$silence"
    ip link add eth0 type veth peer name eth0 netns peer
    ip addr add 10.2.0.1/24 dev eth0; ip -n peer addr add 10.2.0.2/24 dev eth0
    ip link set eth0 up; ip -n peer link set eth0 up
    until ip link show eth0 | grep -q 'state UP' && ip -n peer link show eth0 | grep -q 'state UP'; do sleep 0.01; done)");
}

const Agent kEthmonitor{
    .provider = "heartbeat",
    .type = "ethmonitor",
    .plugin = "ethmonitor",
    .build = build_silent_link,
    .look = []() -> nlohmann::json {
      return output_of("cd /run; ls resource-agents; grep -r . attributes");
    },
    .story = {"start", "stop"},
    .common = {{"interface", "eth0"}, {"repeat_count", "1"}, {"pktcnt_timeout", "0"}},
    .left_to_script = {"infiniband_device", "infiniband_port"},
    .missing =
        [] {
          return missing_program({"arping", "bc", "ping"});
        },
};

const Parameters kCarrierOnly = {{"link_status_only", "true"}};

/// The kernel changes the operational state shortly after the carrier.
std::string set_peer(const std::string& direction, const std::string& state) {
  return "!ip -n peer link set eth0 " + direction +
         "; until ip link show eth0 | grep -q 'state [A-Z]*" + state + "'; do sleep 0.01; done";
}

std::string add_neighbor(const std::string& ip) {
  return "!ip neighbour add " + ip + " dev eth0 lladdr 02:00:00:00:00:09 nud stale";
}

const std::vector<Case> kEthmonitorCases = {
    {"Carrier",
     kCarrierOnly,
     {"validate-all", "probe", "start", "monitor", "status", "start", "stop", "monitor", "stop"}},
    {"CarrierLostAndBack",
     kCarrierOnly,
     {"start", "monitor", set_peer("down", "DOWN"), "event", "monitor", set_peer("up", "UP"),
      "event", "monitor"}},
    {.name = "Removed",
     .parameters = kCarrierOnly,
     .story = {"start", "monitor", "!ip link del eth0", "event", "monitor", "validate-all", "stop"},
     .ours = {{"validate-all", 2}}},
    {"Named", {{"link_status_only", "yes"}, {"name", "uplink"}, {"multiplier", "100"}}},
    {"Silent", {{"repeat_count", "2"}, {"repeat_interval", "1"}}},
    {"Traffic",
     {{"pktcnt_timeout", "10"}, {"arping_cache_entries", "0"}},
     {"!ip netns exec peer ping -i 0.1 10.2.0.1 >/dev/null 2>&1 &", "start"}},
    {"NeighborAnswers", {{"arping_timeout", "2"}}, {add_neighbor("10.2.0.2"), "start"}},
    {"NeighborIsSilent", {}, {add_neighbor("10.2.0.3"), "start"}},
    {.name = "NoInterface",
     .parameters = {{"interface", ""}},
     .story = {"validate-all", "probe", "start", "stop"},
     .ours = kNothingToStop},
    {.name = "InvalidNumber", .parameters = {{"multiplier", "x"}}, .declined = true},
    {"ServedByBoth",
     kCarrierOnly,
     {"start", "other:monitor", "other:stop", "monitor", "other:start", "monitor", "stop"}},
};

INSTANTIATE_TEST_SUITE_P(Ethmonitor, Parity,
                         ::testing::ValuesIn(all_of(kEthmonitor, kEthmonitorCases)), name_of);
INSTANTIATE_TEST_SUITE_P(Ethmonitor, MetaData, ::testing::Values(&kEthmonitor));

}  // namespace
}  // namespace mainstay::parity

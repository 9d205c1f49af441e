// SPDX-License-Identifier: Apache-2.0
// The agents of the provider pacemaker that report the node's state in attributes.
#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

/// The state files and the attributes, with their contents.
nlohmann::json states_and_attributes() {
  return output_of(
      "cd /run; for f in *.state SysInfo-* resource-agents/* attributes/*; do"
      "  [ -f $f ] && echo $f $(cat $f); done");
}

// The limits do not depend on the load of the machine: every percentage is on the same side.
const Agent kHealthCpu{
    .provider = "pacemaker",
    .type = "HealthCPU",
    .plugin = "health-cpu",
    .build =
        [] {
          build_attribute_tools();
          // The real top measures for 3 s at each call.
          shell(
              "echo 'echo %Cpu: 1.0 us, 2.0 sy, 0.0 ni, 90.0 id, 7.0 wa, 0.0 hi' >/run/top &&"
              "chmod +x /run/top && mount --bind /run/top $(command -v top)");
        },
    .look = states_and_attributes,
    .story = {"start", "monitor", "stop"},
    .common = {{"yellow_limit", "0"}, {"red_limit", "0"}},
    .missing = [] { return missing_program({"top"}); },
};

const Agent kHealthIoWait{
    .provider = "pacemaker",
    .type = "HealthIOWait",
    .plugin = "health-iowait",
    .build = kHealthCpu.build,
    .look = states_and_attributes,
    .story = kHealthCpu.story,
    .common = {{"yellow_limit", "100"}, {"red_limit", "100"}},
    .missing = kHealthCpu.missing,
};

const Story kLifeCycle = {"validate-all", "probe", "start",   "monitor",
                          "start",        "stop",  "monitor", "stop"};
const Story kHandOver = {"start",       "other:monitor", "other:stop", "monitor",
                         "other:start", "monitor",       "stop"};

std::vector<Case> health_cases(const std::string& always_violated) {
  return {
      {"Green", {}, kLifeCycle},
      {"Yellow", {{"yellow_limit", always_violated}}},
      {"Red", {{"yellow_limit", always_violated}, {"red_limit", always_violated}}},
      {"ServedByBoth", {}, kHandOver},
      {"StateFile", {{"state", "/run/own.state"}}},
      {"StateFileNowhere",
       {{"state", "/run/none/own.state"}},
       {"validate-all", "validate-all@10", "start", "stop"}},
      {"InvalidLimit", {{"red_limit", "low"}}, {"validate-all", "start", "monitor", "stop"}},
  };
}

const Agent kAttribute{
    .provider = "pacemaker",
    .type = "attribute",
    .plugin = "attribute",
    .build = build_attribute_tools,
    .look = states_and_attributes,
    .story = kLifeCycle,
};

const std::vector<Case> kAttributeCases = {
    {"Defaults"},
    {"Values", {{"name", "site"}, {"active_value", "in use"}, {"inactive_value", "free"}}},
    {"EmptyInactiveValue", {{"inactive_value", ""}}},
    {"EqualValues", {{"active_value", "0"}}, {"validate-all"}},
    {"NeverStarted", {}, {"stop", "monitor"}},
    {"Migration", {}, {"migrate_from", "monitor", "reload", "migrate_to", "monitor"}},
    {"Changed", {}, {"start", "!echo 5 >/run/attributes/opa-R", "monitor", "start", "monitor"}},
    {"Deleted", {}, {"start", "!rm /run/attributes/opa-R", "monitor", "stop"}},
    {"SetWhileStopped", {}, {"!echo 1 >/run/attributes/opa-R", "probe", "stop", "probe"}},
    {"ServedByBoth", {}, kHandOver},
    {"StateFileNowhere", {{"state", "/run/none/own.state"}}, {"validate-all@10", "start", "stop"}},
    {.name = "QueryFails",
     .story = {"start", "!echo 'exit 102' >/run/set-attribute", "monitor"},
     .ours = {{"monitor", 0}}},
};

const Agent kSysInfo{
    .provider = "pacemaker",
    .type = "SysInfo",
    .plugin = "sysinfo",
    .build =
        [] {
          build_attribute_tools();
          shell("mkdir /run/disk && mount -t tmpfs -o size=300M none /run/disk");
          shell(
              "sed -E 's/^(Inactive|SwapFree):.*/\\1: 123456 kB/' /proc/meminfo >/run/meminfo &&"
              "mount --bind /run/meminfo /proc/meminfo");
        },
    // The load and the space on / change between the two runs. The script's cpu_load can be absent.
    .look =
        [] {
          shell("cd /run/attributes; rm -f cpu_load; [ ! -f root_free ] || : >root_free");
          return states_and_attributes();
        },
    .story = {"start", "monitor", "stop"},
    .common = {{"disks", "/run/disk"}, {"disk_unit", "M"}},
};

const std::vector<Case> kSysInfoCases = {
    {"Enough", {{"min_disk_free", "299"}}, kLifeCycle},
    {"AtTheLimit", {{"min_disk_free", "300M"}}},
    {"LimitInAnotherUnit", {{"min_disk_free", "0.5G"}, {"disk_unit", "k"}}},
    {"Gigabytes", {{"disk_unit", "G"}, {"delay", "5s"}}},
    {"Bytes", {{"disk_unit", "B"}}},
    {"MissingDisk", {{"disks", "/run/none /run/disk/"}}},
    {"InvalidLimit", {{"min_disk_free", "much"}}, {"validate-all"}},
    {.name = "NoLimit", .story = {"validate-all", "reload-agent"}, .ours = {{"validate-all", 0}}},
    {"ServedByBoth", {}, kHandOver},
};

/// The test kernel may lack bonding, so the files of sysfs are imitated. eth0 and eth1 also exist.
void build_interfaces() {
  build_network();
  build_attribute_tools();
  shell(R"(set -e; mount -t tmpfs none /sys/class/net; cd /sys/class/net
    put() { mkdir -p $(dirname $1); echo "$2" >$1; }
    link() { put $1/carrier 1; put $1/operstate up; put $1/speed $2; }
    link eth0 1000; link eth1 10000; link virtual -1; link bond0 1; link br0 1; link ib0 1
    put bond0/bonding/mode '802.3ad 4'; put bond0/bonding/slaves 'eth0 eth1'
    put bond0/bonding/active_slave eth1
    put br0/bridge/root_id 8000.1; put br0/bridge/stp_state 0
    port() { put br0/brif/$1/designated_bridge $2; put br0/brif/$1/state $3; }
    port bond0 8000.1 3; port eth0 8000.2 3; port eth1 8000.1 4
    put ib0/device/infiniband/hfi1_0/ports/1/rate '100 Gb/sec (4X EDR)'
    ln -s drivers/hfi1 ib0/device/driver
    link bond0.7 8800; put bond0.7/uevent DEVTYPE=vlan; ln -s ../bond0 bond0.7/lower_bond0)");
}

const Agent kIfspeed{
    .provider = "pacemaker",
    .type = "ifspeed",
    .plugin = "ifspeed",
    .build = build_interfaces,
    .look = states_and_attributes,
    .story = {"start", "monitor", "stop"},
};

Story after(const std::string& change) {
  return {"start", "!cd /sys/class/net; " + change, "monitor", "stop"};
}

const std::vector<Case> kIfspeedCases = {
    {"Plain", {{"iface", "eth0"}}, kLifeCycle},
    {"Weighted", {{"iface", "eth1"}, {"name", "uplink"}, {"weight_base", "15"}, {"dampen", "1s"}}},
    {"NoCarrier", {{"iface", "eth0"}}, after("echo 0 >eth0/carrier")},
    {"Dormant", {{"iface", "eth0"}}, after("echo dormant >eth0/operstate")},
    {"Missing", {{"iface", "none"}}},
    {"UnknownSpeed", {{"iface", "virtual"}}},
    {"BalancingBond", {{"iface", "bond0"}}, after("echo 0 >eth1/carrier")},
    {"BackupBond", {{"iface", "bond0"}}, after("echo active-backup 1 >bond0/bonding/mode")},
    {"Bridge", {{"iface", "br0"}}, after("echo 3 >br0/brif/eth1/state")},
    {"BridgePorts", {{"iface", "br0"}, {"bridge_ports", "eth0 eth1 none"}}},
    {"Vlan", {{"iface", "bond0.7"}}},
    {"OmniPath", {{"iface", "ib0"}}},
    {"ByAddress", {{"ip", "10.1.0.77"}}},
    {"ByIpv6Address", {{"ip", "fd00::11"}}},
    {"AddressWithoutRoute", {{"ip", "172.31.0.1"}}},
    {.name = "NoInterface",
     .story = {"validate-all", "probe", "start", "stop"},
     .ours = kNothingToStop},
    {"ServedByBoth", {{"iface", "eth0"}}, kHandOver},
};

INSTANTIATE_TEST_SUITE_P(HealthCpu, Parity,
                         ::testing::ValuesIn(all_of(kHealthCpu, health_cases("101"))), name_of);
INSTANTIATE_TEST_SUITE_P(HealthIoWait, Parity,
                         ::testing::ValuesIn(all_of(kHealthIoWait, health_cases("-1"))), name_of);
INSTANTIATE_TEST_SUITE_P(Attribute, Parity,
                         ::testing::ValuesIn(all_of(kAttribute, kAttributeCases)), name_of);
INSTANTIATE_TEST_SUITE_P(SysInfo, Parity, ::testing::ValuesIn(all_of(kSysInfo, kSysInfoCases)),
                         name_of);
INSTANTIATE_TEST_SUITE_P(Ifspeed, Parity, ::testing::ValuesIn(all_of(kIfspeed, kIfspeedCases)),
                         name_of);
INSTANTIATE_TEST_SUITE_P(NodeAttributes, MetaData,
                         ::testing::Values(&kHealthCpu, &kHealthIoWait, &kAttribute, &kSysInfo,
                                           &kIfspeed));

}  // namespace
}  // namespace mainstay::parity

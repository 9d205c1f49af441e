// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:ClusterMon, with a crm_mon that only records how it was started.
#include <fstream>

#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

void build_crm_mon() {
  // The FIFO delays the exit of the parent until the daemon has its final command line.
  std::ofstream("/run/fake-crm_mon") << R"sh(#!/bin/sh
for word; do [ "$previous" = -p ] && pidfile=$word; previous=$word; done
case "$*" in *--invalid*) exit 64 ;; esac
{ id -un; printf '%s\n' "$@" | sort; } >/run/mon/arguments
mkfifo /run/mon/ready
setsid sh -c 'echo $$ >"$1"; echo >/run/mon/ready; sleep 600; :' crm_mon "$pidfile" >/dev/null 2>&1 &
read -r _ </run/mon/ready
rm /run/mon/ready
)sh";
  shell("mkdir -m 777 /run/mon && chmod 755 /run/fake-crm_mon");
  replace_cluster_tool("crm_mon", "/run/fake-crm_mon");
}

const Agent kClusterMon{
    .provider = "pacemaker",
    .type = "ClusterMon",
    .plugin = "clustermon",
    .build = build_crm_mon,
    .look = []() -> nlohmann::json { return output_of("cd /run/mon; ls; cat arguments 2>&1"); },
    .story = {"validate-all", "probe", "start", "monitor", "stop", "monitor", "stop"},
    .common = {{"pidfile", "/run/mon/pid"}},
    .missing =
        [] {
          return missing_program({"crm_mon", "ps", "su"});
        },
};

const std::vector<Case> kClusterMonCases = {
    {"Defaults"},
    {"Options", {{"update", "5"}, {"extra_options", "-n -r"}, {"htmlfile", "/run/mon/a b.html"}}},
    {"Milliseconds", {{"update", "2500"}}},
    {"User", {{"user", "root"}}},
    {"UnknownUser",
     {{"user", "no-such-user"}},
     {"validate-all", "validate-all@10", "start", "stop"}},
    {"InvalidInterval", {{"update", "0"}}, {"validate-all", "probe", "stop"}},
    {"StartFails", {{"extra_options", "--invalid"}}, {"start", "monitor", "stop"}},
    {"StalePidFile", {}, {"!echo 99999 >/run/mon/pid", "probe", "stop"}},
    {"ServedByBoth",
     {},
     {"start", "other:monitor", "other:stop", "other:start", "monitor", "stop"}},
};

INSTANTIATE_TEST_SUITE_P(ClusterMon, Parity,
                         ::testing::ValuesIn(all_of(kClusterMon, kClusterMonCases)), name_of);
INSTANTIATE_TEST_SUITE_P(ClusterMon, MetaData, ::testing::Values(&kClusterMon));

TEST(ClusterMon, StopDoesNotSignalAnotherProcess) {
  const auto steps = tell_natively(
      kClusterMon, {.name = "",
                    .story = {"!sleep 600 >/dev/null 2>&1 & echo $! | tee /run/other >/run/mon/pid",
                              "probe", "stop", "!grep -q . /proc/$(cat /run/other)/cmdline"}});
  ASSERT_EQ(steps.size(), 2U);
  EXPECT_EQ(steps[0]["code"], 7);
  EXPECT_EQ(steps[1]["code"], 0);
}

TEST(ClusterMon, SecondStartKeepsTheDaemon) {
  const auto steps = tell_natively(
      kClusterMon,
      {.name = "",
       .story = {"start", "!cp /run/mon/pid /run/first", "start", "!cmp /run/mon/pid /run/first",
                 "stop", "!! grep -qs . /proc/$(cat /run/first)/cmdline"}});
  EXPECT_EQ(steps.size(), 3U);
}

TEST(ClusterMon, FindsAndStopsTheDaemonAfterItsPidFileWasRemoved) {
  const auto steps =
      tell_natively(kClusterMon, {.name = "",
                                  .story = {"start", "!mv /run/mon/pid /run/first", "probe", "stop",
                                            "!! grep -qs . /proc/$(cat /run/first)/cmdline"}});
  ASSERT_EQ(steps.size(), 3U);
  EXPECT_EQ(steps[1]["code"], 0);
  EXPECT_EQ(steps[2]["code"], 0);
}

}  // namespace
}  // namespace mainstay::parity

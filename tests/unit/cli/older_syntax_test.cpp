// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "core/commands/commands.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

void expect_today(const std::vector<std::pair<std::string, std::string>>& lines) {
  for (const auto& [typed, today] : lines) {
    EXPECT_EQ(join(in_current_syntax(cib_edit::args(typed)), " "), today);
  }
}

TEST(OlderSyntax, AreTodays) {
  expect_today(
      {{"cluster standby node1", "node standby node1"},
       {"cluster quorum", "quorum"},
       {"cluster", "cluster"},
       {"-f x.xml stonith show f1", "-f x.xml stonith config f1"},
       {"resource show", "resource status"},
       {"resource show VIP", "resource show VIP"},
       {"resource show --groups", "resource group list"},
       {"resource create A Dummy --clone clone-max=2", "resource create A Dummy clone clone-max=2"},
       {"resource create A Stateful meta master-max=2 priority=1 notify=true --master",
        "resource create A Stateful meta priority=1 master master-max=2 notify=true"},
       {"resource create master Stateful --master meta clone-max=2",
        "resource create master Stateful master clone-max=2 meta"},
       {"resource ban A --master", "resource ban A --master"},
       {"cluster remote-node add vm A", "cluster node add-guest vm A"}});
}

TEST(OlderSyntax, OfSetupBecomeItsSections) {
  expect_today(
      {{"cluster setup --start --name c a b --token 9000 --transport=udpu --wait_for_all=1",
        "cluster setup a b --start --name c quorum wait_for_all=1 totem token=9000 transport udpu"},
       {"cluster setup --name c a,a2", "cluster setup a addr=a addr=a2 --name c"}});
}

TEST(OlderSyntax, OfHelpAreItsOption) {
  expect_today({{"help", "--help"},
                {"help resource create", "resource create --help"},
                {"resource help", "resource --help"},
                {"tag create help A", "tag create help A"}});
}

TEST(Options, MayStandAnywhere) {
  expect_today({{"--force resource --wait=5 delete A", "resource delete A --force --wait=5"},
                {"resource --group g create A Dummy", "resource create A Dummy --group g"},
                {"resource -f x.xml show", "-f x.xml resource status"},
                {"--plan=json --once k cluster standby", "--plan=json --once k node standby"},
                {"resource config -f", "resource config -f"}});
}

TEST(Options, EndAtTwoDashes) {
  const std::string shield(1, kShield);
  expect_today({{"-f x.xml --no-default-ops -- resource create A Dummy",
                 "-f x.xml resource create A Dummy --no-default-ops"},
                {"host auth -u hacluster -- node1", "host auth node1 -u hacluster"},
                {"--force -- tag create t --plan -f",
                 "tag create t " + shield + "--plan " + shield + "-f --force"}});
}

TEST(Options, AreNotReadFromTheValueOfAnother) {
  expect_today(
      {{"resource create A Dummy --group --plan", "resource create A Dummy --group --plan"},
       {"host auth -p -- node1", "host auth node1 -p --"},
       {"host auth -p --debug node1", "host auth node1 -p --debug"},
       {"simulate -Sx cib.xml", "simulate -Sx cib.xml"},
       {"--request-timeout 5 cluster stop", "cluster stop"}});
}

}  // namespace
}  // namespace mainstay::cli

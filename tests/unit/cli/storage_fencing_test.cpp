// SPDX-License-Identifier: Apache-2.0
// What DLM is told about fencing, and what hosts accept from each other for sbd and secrets.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/hosts/verbs.h"
#include "core/report/status/fence_history.h"

namespace mainstay::report {
namespace {

TEST(DlmFencing, CountsOnlyASuccessAfterTheLossOfANodeThatIsStillAway) {
  using std::chrono::seconds;
  ipc::ClusterStatus cluster;
  cluster.past_fencings = {
      {.target = "n1", .action = "reboot", .succeeded = true, .ended = WallTime(seconds(100))},
      {.target = "n1", .action = "reboot", .succeeded = false, .ended = WallTime(seconds(200))},
      {.target = "n1", .action = "on", .succeeded = true, .ended = WallTime(seconds(200))},
      {.target = "n2", .action = "off", .succeeded = true, .ended = WallTime(seconds(200))}};
  model::NodeState node;
  node.name = "n1";
  EXPECT_TRUE(is_fenced_since(cluster, node, seconds(100)));
  EXPECT_FALSE(is_fenced_since(cluster, node, seconds(101)));
  node.unclean = true;
  EXPECT_FALSE(is_fenced_since(cluster, node, seconds(100)));
  node.unclean = false;
  node.online = true;
  EXPECT_FALSE(is_fenced_since(cluster, node, seconds(100)));
}

TEST(SbdOrder, PutsOnlyPlainSettingsIntoTheScript) {
  const auto script = [](const std::string& lines) {
    return cli::command_for({"enable-sbd", {lines}});
  };
  EXPECT_EQ(script("SBD_DEVICE=/dev/a;/dev/b\n").value().back(), R"(SBD_DEVICE="/dev/a;/dev/b")");
  for (const char* wrong : {"", "SBD_DEVICE=/dev/a'b", "SBD_DEVICE=$(id)",
                            "SBD_DEVICE=/dev/a\nPATH=/tmp", "SBD_DEVICE=/dev/a\nSBD_'=1"}) {
    EXPECT_FALSE(script(wrong)) << wrong;
  }
}

TEST(SecretFile, StaysInTheDirectoryOfSecrets) {
  const auto file = cli::cluster_file("secrets/ipmi/password.sign", "x");
  EXPECT_EQ(file->path, "/var/lib/pacemaker/lrm/secrets/ipmi/password.sign");
  EXPECT_EQ(file->mode, 0600U);
  for (const char* wrong :
       {"secrets/a", "secrets/../a", "secrets/a/..", "secrets/a/b/c", "secrets//b"}) {
    EXPECT_FALSE(cli::cluster_file(wrong, "x")) << wrong;
  }
}

}  // namespace
}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
// How a daemon recognizes its restart.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/node/restart_query.h"
#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

TEST(ServiceJobs, AreARestartOnlyWhileCorosyncKeepsRunning) {
  EXPECT_TRUE(comes_back_at_once("812 mainstayd.service restart running\n"));
  EXPECT_TRUE(
      comes_back_at_once("9 corosync.service start waiting\n10 apache2.service stop waiting\n"
                         "12 mainstayd.service restart running"));
  EXPECT_FALSE(comes_back_at_once("812 mainstayd.service stop running\n"));
  EXPECT_FALSE(comes_back_at_once("12 apache2.service restart running\n"));
  EXPECT_FALSE(comes_back_at_once("No jobs running.\n"));
  EXPECT_FALSE(comes_back_at_once(
      "1 corosync.service restart waiting\n2 mainstayd.service restart running\n"));
}

class Restart : public ::testing::Test, protected test::ManualSystem {};

TEST_F(Restart, IsAStopIfSystemdDoesNotReplyThreeTimes) {
  RestartQuery query(processes, "mainstayd.service");
  std::optional<bool> is_restart;
  query.run([&](bool result) { is_restart = result; });
  for (int attempt = 0; attempt < 3; ++attempt) {
    EXPECT_EQ(is_restart, std::nullopt);
    processes.finish("systemctl list-jobs", {.timed_out = true});
  }
  EXPECT_EQ(is_restart, false);
}

}  // namespace
}  // namespace mainstay::node

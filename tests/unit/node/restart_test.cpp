// SPDX-License-Identifier: Apache-2.0
// How a daemon recognizes its restart, and what it leaves for its successor.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cib/history.h"
#include "core/controller/wire/restart_record.h"
#include "core/node/restart_query.h"
#include "core/node/restart_record_file.h"
#include "tests/support/cib_builder.h"
#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Pair;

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

class Restart : public ::testing::Test, protected test::ManualSystem {
 protected:
  RestartState state_{directory, "record"};
  RestartRecordFile file_{system_files(), state_};
};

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

TEST_F(Restart, TakesTheAttributesFromTheCibOfTheEarlierRelease) {
  cib::Document saved =
      test::Cib{.nodes = test::nodes(1), .status = {test::node_state(1)}}.document();
  cib::set_transient_attribute(saved, "node1", "master-Db", "5");
  ASSERT_TRUE(system_files().create(state_.upgrade_cib, saved.text(), 0600));
  const auto restarted = file_.read_after_upgrade("node1", true);
  ASSERT_TRUE(restarted);
  EXPECT_THAT(controller::decode_restart_record(restarted->record).attributes,
              ElementsAre(Pair("master-Db", "5")));
  EXPECT_FALSE(system_files().exists(state_.upgrade_cib));
  EXPECT_EQ(file_.read().value().record, restarted->record);  // for a daemon that crashes early
}

TEST_F(Restart, DiscardsADamagedCibOfTheEarlierRelease) {
  ASSERT_TRUE(system_files().create(state_.upgrade_cib, "<cib", 0600));
  EXPECT_FALSE(file_.read_after_upgrade("node1", true));
  EXPECT_THAT(take_log(), ElementsAre(HasSubstr("cannot take over the transient node attributes")));
  EXPECT_FALSE(system_files().exists(state_.upgrade_cib));
}

}  // namespace
}  // namespace mainstay::node

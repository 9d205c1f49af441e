// SPDX-License-Identifier: Apache-2.0
#include "core/node/cluster_engine.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace std::chrono_literals;

constexpr const char* kStart = "systemctl start corosync.service";

class Engine : public ::testing::Test, protected test::ManualSystem {
 protected:
  ClusterEngine engine_{system(), true};
};

TEST_F(Engine, ReloadsSystemdOnlyIfTheDependenciesHaveChanged) {
  const bool is_bound =
      system_files().exists(std::string("/run/systemd/generator/") + kEngineDropIn);
  engine_.bind(is_bound);
  EXPECT_THAT(processes.take_commands(), IsEmpty());
  engine_.bind(!is_bound);
  EXPECT_THAT(processes.take_commands(), ElementsAre("systemctl daemon-reload"));
}

TEST_F(Engine, DoesNothingWithoutSystemd) {
  ClusterEngine engine(system(), false);
  engine.bind(true);
  engine.bind(false);
  engine.revive();
  engine.stop();
  EXPECT_THAT(processes.take_commands(), IsEmpty());
}

TEST_F(Engine, StartsCorosyncUntilItIsFoundAndLogsAFailureOnce) {
  engine_.revive();
  for (int attempt = 0; attempt < 2; ++attempt) {
    EXPECT_THAT(processes.take_commands(), ElementsAre(kStart));
    processes.finish(kStart, {.exit_status = 1, .output = "masked"});
    EXPECT_TRUE(engine_.is_refused());
    loop.advance(5s);
  }
  EXPECT_THAT(take_log(), ElementsAre(HasSubstr("masked")));
  processes.finish(kStart, {.exit_status = 0});
  engine_.found();
  processes.take_commands();
  loop.advance(1min);
  EXPECT_THAT(processes.take_commands(), IsEmpty());
  EXPECT_FALSE(engine_.is_refused());
}

TEST_F(Engine, QueriesTheTimeoutsAgainIfTheQueryHangs) {
  engine_.found();
  processes.finish("corosync-cmapctl", {.timed_out = true});
  processes.finish("corosync-cmapctl", {.exit_status = 0,
                                        .output = "runtime.config.totem.token (u32) = 1000\n"
                                                  "runtime.config.totem.consensus (u32) = 1200\n"});
  EXPECT_EQ(engine_.until_missed(), 2200ms);
}

TEST_F(Engine, StopsCorosyncWithoutWaiting) {
  engine_.stop();
  EXPECT_THAT(processes.take_commands(), ElementsAre("systemctl stop --no-block corosync.service"));
}

}  // namespace
}  // namespace mainstay::node

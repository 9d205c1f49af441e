// SPDX-License-Identifier: Apache-2.0
// When the stop of a plugin is repeated, and when its failure is returned.
#include "core/executor/host/stop_repetition.h"

#include <gtest/gtest.h>

namespace mainstay::executor::host {
namespace {

class StopRepetition : public testing::Test {
 protected:
  /// The number of attempts if the first two end with `failure`.
  int attempts_after(const agent::ActionResult& failure) const {
    int attempts = 0;
    const agent::ActionResult result = with_repeated_stop(
        call_, [](agent::LogSeverity, const std::string&) {},
        [&] { return ++attempts <= 2 ? failure : agent::ActionResult::ok(); });
    EXPECT_EQ(result.code, attempts > 2 ? agent::OcfExitCode::success : failure.code);
    return attempts;
  }

  void SetUp() override {
    call_.action = "stop";
    call_.meta["on_node"] = "node1";
  }

  agent::AgentCall call_;
};

TEST_F(StopRepetition, RepeatsAFailedStopOfTheCluster) {
  EXPECT_EQ(attempts_after(agent::ActionResult::failed("busy")), 3);
}

TEST_F(StopRepetition, ReturnsTheFailureBeforeTheDeadline) {
  call_.deadline = std::chrono::steady_clock::now();
  EXPECT_EQ(attempts_after(agent::ActionResult::failed("busy")), 1);
}

TEST_F(StopRepetition, DoesNotRepeatAFailureThatCannotPass) {
  EXPECT_EQ(attempts_after(agent::ActionResult::not_installed("no program")), 1);
  EXPECT_EQ(attempts_after(agent::ActionResult::failed("lost").as(agent::FailureKind::final)), 1);
}

TEST_F(StopRepetition, RepeatsNoOtherAction) {
  call_.action = "start";
  EXPECT_EQ(attempts_after(agent::ActionResult::failed("busy")), 1);
  call_.action = "stop";
  call_.meta.clear();
  EXPECT_EQ(attempts_after(agent::ActionResult::failed("busy")), 1);
}

}  // namespace
}  // namespace mainstay::executor::host

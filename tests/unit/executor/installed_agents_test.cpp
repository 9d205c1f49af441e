// SPDX-License-Identifier: Apache-2.0
// The test plays the program that lists the plugins.
#include "core/executor/installed_agents.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>

#include "tests/support/manual_system.h"

namespace mainstay::executor {
namespace {

using namespace std::chrono_literals;

ProcessResult listing_with(const std::string& bad_plugins) {
  return {.exit_status = 0, .output = R"({"agents": [], "bad": [)" + bad_plugins + "]}"};
}

class Listing : public ::testing::Test, protected test::ManualSystem {
 protected:
  void finish_listing(const ProcessResult& result) {
    ASSERT_THAT(processes.take_commands(), ::testing::ElementsAre("host --catalog /plugins"));
    processes.finish("host", result);
  }
  /// Whole seconds, and at most two hours.
  std::chrono::seconds time_until_next_listing() {
    std::chrono::seconds waited{0};
    for (; agents_.settled() && waited < 2h; ++waited) {
      loop.advance(1s);
    }
    return waited;
  }

  int reports_ = 0;
  InstalledAgents agents_{system(),
                          {.host_program = "host", .plugins = "/plugins"},
                          [this](const Result<Catalog>& /*catalog*/) { ++reports_; }};
};

TEST_F(Listing, IsNotRepeatedForADefectivePlugin) {
  finish_listing(listing_with(R"({"file": "a.so", "reason": "wrong ABI"})"));
  EXPECT_EQ(reports_, 1);
  EXPECT_EQ(time_until_next_listing(), 2h);
}

class ListingOnABusyNode : public Listing, public ::testing::WithParamInterface<ProcessResult> {};

TEST_P(ListingOnABusyNode, IsRepeatedBeforeItIsReported) {
  finish_listing(GetParam());
  EXPECT_EQ(reports_, 0);
  finish_listing(listing_with(""));
  EXPECT_EQ(reports_, 1);
  EXPECT_EQ(time_until_next_listing(), 2h);
}

TEST_P(ListingOnABusyNode, IsRepeatedAtGrowingIntervalsUntilItSucceeds) {
  finish_listing(GetParam());
  int failures = 0;
  for (const int pause : {5, 10, 20, 40, 80, 160, 320, 640, 1'280, 2'560, 3'600, 3'600}) {
    finish_listing(GetParam());
    EXPECT_EQ(reports_, ++failures);
    ASSERT_EQ(time_until_next_listing().count(), pause);
  }
  finish_listing(listing_with(""));
  EXPECT_EQ(reports_, failures + 1);
  EXPECT_EQ(time_until_next_listing(), 2h);
}

INSTANTIATE_TEST_SUITE_P(
    Failures, ListingOnABusyNode,
    ::testing::Values(ProcessResult{.signal = SIGKILL, .timed_out = true},
                      ProcessResult{.signal = SIGKILL},
                      listing_with(R"({"file": "a.so", "reason": "slow", "transient": true})")));

}  // namespace
}  // namespace mainstay::executor

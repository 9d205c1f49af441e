// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/counters.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::metrics {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

model::ResourceEvent ended(const std::string& task, int rc, Duration interval = Duration{0}) {
  return {.node = "node1",
          .resource = "Web",
          .task = task,
          .interval = interval,
          .expected_rc = 0,
          .rc = rc,
          .status = model::OperationStatus::done,
          .took = Duration{5}};
}

TimePoint at(int seconds) {
  return TimePoint{std::chrono::seconds(seconds)};
}

TEST(Counters, MeasureFromTheFirstFailureToTheStart) {
  Counters counters;
  counters.count(ended("monitor", 7, Duration{10'000}), at(100));
  counters.count(ended("start", 1), at(102));
  counters.count(ended("stop", 0), at(103));
  EXPECT_THAT(counters.text(), Not(HasSubstr("_count")));
  counters.count(ended("start", 0), at(104));
  counters.count(ended("start", 0), at(200));
  EXPECT_THAT(
      counters.text(),
      AllOf(
          HasSubstr("mainstay_failures_total{operation=\"monitor\",resource=\"Web\",result="
                    "\"not running\"} 1\n"),
          HasSubstr("mainstay_recovery_duration_seconds_bucket{resource=\"Web\",le=\"2\"} 0\n"),
          HasSubstr("mainstay_recovery_duration_seconds_bucket{resource=\"Web\",le=\"5\"} 1\n"),
          HasSubstr("mainstay_recovery_duration_seconds_bucket{resource=\"Web\",le=\"+Inf\"} 1\n"),
          HasSubstr("mainstay_recovery_duration_seconds_sum{resource=\"Web\"} 4\n"),
          HasSubstr("mainstay_recovery_duration_seconds_count{resource=\"Web\"} 1\n")));
}

TEST(Counters, TakeProbesForNoFailures) {
  Counters counters;
  counters.count(ended("monitor", 7), at(1));
  EXPECT_THAT(counters.text(), Not(HasSubstr("Web")));
}

TEST(Counters, HaveALimit) {
  Counters counters;
  for (std::size_t i = 0; i < Counters::kMaxRows + 10; ++i) {
    auto failure = ended("start", 1);
    failure.resource = "R" + std::to_string(i);
    counters.count(failure, at(1));
  }
  EXPECT_THAT(counters.text(), AllOf(HasSubstr("R1999"), Not(HasSubstr("R2000"))));
}

}  // namespace
}  // namespace mainstay::metrics

// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/login_pace.h"

#include <gtest/gtest.h>

#include <string>

namespace mainstay::api {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr TimePoint kStart{Duration(1'000'000)};

void fail_often(LoginPace& pace, const std::string& address, int times) {
  for (int i = 0; i < times; ++i) {
    pace.tried(address, kStart);
  }
}

TEST(LoginPace, FiveFailuresAreFree) {
  LoginPace pace;
  fail_often(pace, "192.0.2.7", 4);
  EXPECT_EQ(pace.delay("192.0.2.7", kStart), Duration::zero());
  fail_often(pace, "192.0.2.7", 1);
  EXPECT_EQ(pace.delay("192.0.2.7", kStart), seconds(1));
  EXPECT_EQ(pace.delay("192.0.2.7", kStart + seconds(1)), Duration::zero());
}

TEST(LoginPace, ThenEachDoublesTheDelayUpToFiveMinutes) {
  LoginPace pace;
  fail_often(pace, "192.0.2.7", 8);
  EXPECT_EQ(pace.delay("192.0.2.7", kStart), seconds(8));
  fail_often(pace, "192.0.2.7", 100'000);
  EXPECT_EQ(pace.delay("192.0.2.7", kStart), minutes(5));
}

TEST(LoginPace, OthersAndSuccessesAreNotDelayed) {
  LoginPace pace;
  fail_often(pace, "192.0.2.7", 9);
  EXPECT_EQ(pace.delay("192.0.2.8", kStart), Duration::zero());
  pace.succeeded("192.0.2.7");
  EXPECT_EQ(pace.delay("192.0.2.7", kStart), Duration::zero());
}

TEST(LoginPace, ForgetsTheQuietestAddressWhenThereAreTooMany) {
  LoginPace pace;
  fail_often(pace, "quiet", 9);
  for (std::size_t i = 0; i < LoginPace::kMostAddresses; ++i) {
    pace.tried(std::to_string(i), kStart + seconds(1));
  }
  EXPECT_EQ(pace.delay("quiet", kStart), Duration::zero());
}

TEST(LoginPace, KeepsTheProcessAliveLongerThanItsDelay) {
  LoginPace pace;
  const TimePoint start{};
  EXPECT_FALSE(pace.has_recent_failures(start));
  for (int i = 0; i < 20; ++i) {
    pace.tried("10.0.0.1", start);
  }
  EXPECT_TRUE(pace.has_recent_failures(start + LoginPace::kLongest));
  EXPECT_FALSE(pace.has_recent_failures(start + std::chrono::hours(1)));
}

}  // namespace
}  // namespace mainstay::api

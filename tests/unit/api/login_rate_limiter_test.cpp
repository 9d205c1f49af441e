// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/login_rate_limiter.h"

#include <gtest/gtest.h>

#include <string>

namespace mainstay::api {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr TimePoint kStart{Duration(1'000'000)};

void fail_often(LoginRateLimiter& limiter, const std::string& address, int times) {
  for (int i = 0; i < times; ++i) {
    limiter.tried(address, kStart);
  }
}

TEST(LoginRateLimiter, FiveFailuresAreFree) {
  LoginRateLimiter limiter;
  fail_often(limiter, "192.0.2.7", 4);
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart), Duration::zero());
  fail_often(limiter, "192.0.2.7", 1);
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart), seconds(1));
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart + seconds(1)), Duration::zero());
}

TEST(LoginRateLimiter, ThenEachDoublesTheDelayUpToFiveMinutes) {
  LoginRateLimiter limiter;
  fail_often(limiter, "192.0.2.7", 8);
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart), seconds(8));
  fail_often(limiter, "192.0.2.7", 100'000);
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart), minutes(5));
}

TEST(LoginRateLimiter, OthersAndSuccessesAreNotDelayed) {
  LoginRateLimiter limiter;
  fail_often(limiter, "192.0.2.7", 9);
  EXPECT_EQ(limiter.delay("192.0.2.8", kStart), Duration::zero());
  limiter.succeeded("192.0.2.7");
  EXPECT_EQ(limiter.delay("192.0.2.7", kStart), Duration::zero());
}

TEST(LoginRateLimiter, ForgetsTheQuietestAddressWhenThereAreTooMany) {
  LoginRateLimiter limiter;
  fail_often(limiter, "quiet", 9);
  for (std::size_t i = 0; i < LoginRateLimiter::kMaxAddresses; ++i) {
    limiter.tried(std::to_string(i), kStart + seconds(1));
  }
  EXPECT_EQ(limiter.delay("quiet", kStart), Duration::zero());
}

TEST(LoginRateLimiter, KeepsTheProcessAliveLongerThanItsDelay) {
  LoginRateLimiter limiter;
  const TimePoint start{};
  EXPECT_FALSE(limiter.has_recent_failures(start));
  for (int i = 0; i < 20; ++i) {
    limiter.tried("10.0.0.1", start);
  }
  EXPECT_TRUE(limiter.has_recent_failures(start + LoginRateLimiter::kMaxDelay));
  EXPECT_FALSE(limiter.has_recent_failures(start + std::chrono::hours(1)));
}

}  // namespace
}  // namespace mainstay::api

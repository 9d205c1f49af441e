// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>

#include "core/base/unique_fd.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::partial {
namespace {

TEST(Observation, OneUnknownFactMakesItUnknown) {
  Observation seen;
  seen.add("before");
  ASSERT_TRUE(seen.text());
  seen.add(std::nullopt);
  seen.add("after");
  EXPECT_FALSE(seen.text());
}

TEST(Observation, KeepsTheBoundariesOfFacts) {
  Observation one;
  one.add("10");
  one.add("0");
  Observation other;
  other.add("1");
  other.add("00");
  EXPECT_NE(one.text(), other.text());
}

TEST(ClusterValue, ReusesOnlyAValueThatWasReadTwice) {
  ClusterValue value;
  const std::chrono::steady_clock::time_point now(std::chrono::hours(1));
  const auto get = [&](auto when, const ClusterValue::Value& actual) {
    return value.get(when, [&] { return actual; });
  };
  EXPECT_EQ(get(now, std::nullopt), std::nullopt);
  EXPECT_EQ(get(now, std::nullopt), std::nullopt);
  EXPECT_EQ(get(now, "1"), "1");
  EXPECT_EQ(get(now, "2"), "2");
  EXPECT_EQ(get(now, "2"), "2");
  EXPECT_EQ(get(now, "3"), "2");
  EXPECT_EQ(get(now + ClusterValue::kLifetime, "3"), "3");
}

TEST(ServerIdentity, RequiresThePidAndTheStartTime) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
  const UniqueFd client(ends[0]);
  const UniqueFd server(ends[1]);
  const agent::Process self = agent::find_process(::getpid()).value_or(agent::Process());
  EXPECT_TRUE(is_connected_to(client.get(), self));
  EXPECT_FALSE(is_connected_to(client.get(), {self.pid, self.start_time + 1}));
  EXPECT_FALSE(
      is_connected_to(client.get(), agent::find_process(::getppid()).value_or(agent::Process())));
}

}  // namespace
}  // namespace mainstay::partial

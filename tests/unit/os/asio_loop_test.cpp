// SPDX-License-Identifier: Apache-2.0
// Callbacks come in order, once, and not after they were cancelled.
#include "core/os/linux/asio_loop.h"

#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>

namespace {

using mainstay::Duration;
using mainstay::TimePoint;
using mainstay::os::AsioLoop;
using mainstay::os::steady_now;
using mainstay::timer::TimerId;

TEST(AsioLoop, CallsBackInOrderAndNeverEarly) {
  boost::asio::io_context reactor;
  AsioLoop timers(reactor);
  const TimePoint start = steady_now();
  std::vector<int> order;
  const auto note = [&](int delay) {
    return [&, delay] {
      order.push_back(delay);
      EXPECT_GE(steady_now(), start + Duration(delay));
    };
  };
  for (const int delay : {20, 5, 10, 0}) {
    timers.arm(start + Duration(delay), note(delay));
  }
  EXPECT_TRUE(order.empty());
  reactor.run();
  EXPECT_EQ(order, (std::vector<int>{0, 5, 10, 20}));
  EXPECT_EQ(timers.size(), 0U);
}

TEST(AsioLoop, RunsOutOfWorkWhenAllTimersAreCancelled) {
  boost::asio::io_context reactor;
  AsioLoop timers(reactor);
  const TimerId first = timers.arm(steady_now(), [] { ADD_FAILURE(); });
  timers.cancel(timers.arm(steady_now(), [] { ADD_FAILURE(); }));
  timers.arm(steady_now() + std::chrono::hours(1), [] { ADD_FAILURE(); });
  timers.cancel_timers();
  EXPECT_EQ(timers.size(), 0U);
  int calls = 0;
  timers.arm(steady_now(), [&] { ++calls; });
  EXPECT_FALSE(timers.cancel(first));
  reactor.run();
  EXPECT_EQ(calls, 1);
}

TEST(AsioLoop, CancelsOthersOfTheSameMomentFromACallback) {
  boost::asio::io_context reactor;
  AsioLoop timers(reactor);
  int calls = 0;
  TimerId second;
  const TimePoint due = steady_now();
  timers.arm(due, [&] {
    ++calls;
    EXPECT_TRUE(timers.cancel(second));
    EXPECT_FALSE(timers.cancel(second));
    timers.arm(due, [&] { calls += 10; });
  });
  second = timers.arm(due, [&] { calls += 100; });
  reactor.run();
  EXPECT_EQ(calls, 11);
}

TEST(AsioLoop, DropsItsTimersWithItself) {
  boost::asio::io_context reactor;
  int calls = 0;
  {
    AsioLoop timers(reactor);
    timers.arm(steady_now(), [&] { ++calls; });
    timers.arm(TimePoint::max(), [&] { ++calls; });
  }
  reactor.run();
  EXPECT_EQ(calls, 0);
}

}  // namespace

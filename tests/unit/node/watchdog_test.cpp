// SPDX-License-Identifier: Apache-2.0
#include "core/node/watchdog.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using namespace std::chrono_literals;

class Device final : public os::WatchdogDevice {
 public:
  explicit Device(os::Loop& loop) : loop_(loop) {}

  Result<Opened> open(const std::string& /*path*/, std::chrono::seconds timeout) override {
    set_timeout(timeout);
    return Opened{timeout};
  }
  bool set_timeout(std::chrono::seconds timeout) override {
    timeout_ = timeout >= minimum ? timeout : timeout_;
    return timeout >= minimum && feed();
  }
  Status feed() override {
    deadline_ = loop_.steady() + timeout_;
    return Done{};
  }
  bool disarm() override { return std::exchange(deadline_, std::nullopt).has_value(); }
  Error reset_machine() override { return fail(Errc::internal, "refused"); }

  /// The time until the reset; none if the device is not armed.
  std::optional<Duration> left() const {
    return deadline_ ? std::optional(*deadline_ - loop_.steady()) : std::nullopt;
  }

  std::chrono::seconds minimum{1};

 private:
  os::Loop& loop_;
  std::chrono::seconds timeout_{0};
  std::optional<TimePoint> deadline_;
};

class WatchdogPolicy : public ::testing::Test, protected test::ManualSystem {
 protected:
  WatchdogPolicy() { restart_after(0s); }

  void restart_after(Duration pause) {
    watchdog_.reset();
    loop.advance(pause);
    watchdog_.emplace(system(), device_, directory + "/record", [this] { return is_in_contact_; });
    ASSERT_TRUE(watchdog_->open("/dev/watchdog", 10s));
  }
  std::optional<Duration> left_after(Duration time) {
    loop.advance(time);
    return device_.left();
  }

  Device device_{loop};
  bool is_in_contact_ = true;
  std::optional<Watchdog> watchdog_;
};

TEST_F(WatchdogPolicy, FeedsBeforeTheFirstQuorumAndNotAfterItsLoss) {
  watchdog_->set_quorum(false);
  EXPECT_EQ(left_after(20s), 10s);
  watchdog_->set_quorum(true);
  EXPECT_EQ(left_after(20s), 10s);
  watchdog_->set_quorum(false);
  EXPECT_EQ(left_after(4s), 6s);
}

TEST_F(WatchdogPolicy, DoesNotFeedIfTheQuorumIsNotConfirmed) {
  watchdog_->set_quorum(true);
  is_in_contact_ = false;
  EXPECT_EQ(left_after(4s), 6s);
}

TEST_F(WatchdogPolicy, ARestartKeepsTheDeadlineUntilThereIsQuorum) {
  watchdog_->set_quorum(true);
  restart_after(7s);
  EXPECT_EQ(left_after(2500ms), 500ms);
  watchdog_->set_quorum(true);
  EXPECT_EQ(device_.left(), 10s);
}

TEST_F(WatchdogPolicy, ARestartUsesTheShortestTimeoutThatTheDriverAccepts) {
  device_.minimum = 5s;
  watchdog_->set_quorum(true);
  restart_after(7s);
  EXPECT_EQ(device_.left(), 5s);
}

TEST_F(WatchdogPolicy, ASuspensionFeedsWithoutQuorumEvenAfterARestart) {
  watchdog_->set_quorum(true);
  watchdog_->set_quorum(false);
  watchdog_->suspend();
  EXPECT_EQ(left_after(20s), 10s);
  restart_after(1s);
  EXPECT_EQ(left_after(20s), 10s);
}

TEST_F(WatchdogPolicy, AReleaseDisarmsAndLeavesNoDeadline) {
  watchdog_->set_quorum(true);
  watchdog_->release();
  EXPECT_EQ(left_after(20s), std::nullopt);
  EXPECT_EQ(watchdog_->timeout(), 0s);
  restart_after(1s);
  EXPECT_EQ(left_after(20s), 10s);
}

TEST_F(WatchdogPolicy, AfterAFailedResetNothingPostponesTheDeadline) {
  watchdog_->reset_machine();
  watchdog_->set_quorum(true);
  watchdog_->release();
  EXPECT_EQ(left_after(4s), 6s);
}

}  // namespace
}  // namespace mainstay::node

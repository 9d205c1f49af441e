// SPDX-License-Identifier: Apache-2.0
// Whole clusters over corosync as it behaves: hosts that return before anybody gave them up,
// pauses, rings that nobody sees whole, quorum that takes half a minute. MAINSTAY_SEED=N replays
// one run; MAINSTAY_SEEDS=N makes N runs of fresh seeds.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <set>

#include "core/base/log.h"
#include "tests/simulation/seeds.h"
#include "tests/simulation/simulated_corosync_cluster.h"
#include "tests/unit/controller/simple_planner.h"

namespace mainstay::simulation {
namespace {

constexpr int kFaults = 20;
constexpr std::uint64_t kLongPause = 40'000;  ///< more than members have patience with each other
constexpr Duration kSettleTime{10 * 60'000};
constexpr std::uint64_t kFixedSeeds = 40;

const std::vector<std::string>& resources() {
  static const std::vector<std::string> names{"A", "B"};
  return names;
}

class BadDay {
 public:
  /// `daemons_die`: alone, so that their resources stay.
  BadDay(std::uint64_t seed, bool daemons_die)
      : daemons_die_(daemons_die),
        nodes_(static_cast<std::uint32_t>(2 + seed % 3)),
        cluster_({.nodes = nodes_,
                  .seed = seed,
                  .two_node = nodes_ == 2,
                  .planner = {},
                  .cib = simple_cib(resources())},
                 {.wait_for_all = nodes_ == 2 && seed % 4 != 0,
                  .votes_of_first = nodes_ > 2 && seed % 7 == 0 ? nodes_ : 1,
                  .token = Duration{seed % 2 == 0 ? 1'000 : 8'000},
                  .device = Duration{seed % 5 == 0 ? 30'000 : 0}}) {}

  void run() {
    power_all_on();
    settle("after the first start");
    for (int fault = 0; fault < kFaults && ok(); ++fault) {
      inject();
      change();
      cluster_.run_for(Duration{static_cast<long>(cluster_.random(12'000))});
    }
    end_faults();
    settle("after the faults");
    cluster_.run_for(Duration{5'000});
    settle("at the end");
    cluster_.check_all();
    EXPECT_TRUE(cluster_.violations().empty()) << cluster_.violations().front() << "\n"
                                               << cluster_.trace();
  }
  Duration lasted() const { return cluster_.now().steady.time_since_epoch(); }

 private:
  bool ok() const { return cluster_.violations().empty() && !testing::Test::HasFailure(); }
  std::uint32_t any_node() { return static_cast<std::uint32_t>(1 + cluster_.random(nodes_)); }

  void power_all_on() {
    for (std::uint32_t id = 1; id <= nodes_; ++id) {
      cluster_.power_on(id);
    }
  }

  void inject() {
    const std::uint32_t id = any_node();
    switch (cluster_.random(11)) {
      case 0:
        cluster_.power_off(id);
        break;
      case 1:
      case 2:
        cluster_.power_off(id);
        cluster_.power_on(id);
        break;
      case 3:
        if (daemons_die_ && cluster_.is_up(id) && cluster_.random(2) == 0) {
          cluster_.restart_daemon(id);
        } else if (daemons_die_) {
          cluster_.kill_daemon(id, Duration{static_cast<long>(cluster_.random(kLongPause))});
        }
        break;
      case 4:
        cluster_.resume(id);
        cluster_.restart_corosync(
            id,
            Duration{static_cast<long>(cluster_.random(cluster_.random(2) == 0 ? 3'000 : 30'000))});
        break;
      case 5:
        cluster_.pause(id, true, false);
        cluster_.run_for(Duration{static_cast<long>(cluster_.random(kLongPause))});
        cluster_.resume(id);
        break;
      case 6:
        cluster_.pause(id, cluster_.random(2) == 0, true);
        break;
      case 7:
        split();
        break;
      case 8:
        cluster_.heal();
        break;
      case 9:
        cut_power(id);
        break;
      default:
        end_faults();
    }
  }

  /// Just when a change is accepted; the host that has accepted it comes back later.
  void cut_power(std::uint32_t id) {
    change_at(id);
    cluster_.run_until([this] { return cluster_.all_answered(); }, Duration{1'000});
    for (std::uint32_t host = 1; host <= nodes_; ++host) {
      cluster_.power_off(host);
    }
    for (std::uint32_t host = 1; host <= nodes_; ++host) {
      if (host != id) {
        cluster_.power_on(host);
      }
    }
  }

  void change() { change_at(any_node()); }

  void change_at(std::uint32_t id) {
    if (cluster_.is_up(id) && cluster_.controller(id).info().view.quorate) {
      cluster_.change_marked(id);
    }
  }

  void split() {
    std::vector<std::set<std::uint32_t>> groups(2);
    for (std::uint32_t id = 1; id <= nodes_; ++id) {
      groups[cluster_.random(2)].insert(id);
    }
    cluster_.partition(groups);
  }

  void end_faults() {
    for (std::uint32_t id = 1; id <= nodes_; ++id) {
      cluster_.resume(id);
    }
    cluster_.heal();
    power_all_on();
  }

  bool all_run_once() {
    return cluster_.up_hosts().size() == nodes_ && cluster_.all_answered() &&
           cluster_.one_cluster() &&
           std::all_of(resources().begin(), resources().end(), [this](const std::string& resource) {
             return cluster_.active_on(resource).size() == 1;
           });
  }

  void settle(const std::string& when) {
    if (!ok()) {
      return;
    }
    EXPECT_TRUE(cluster_.run_until([this] { return all_run_once(); }, kSettleTime))
        << when << " the cluster never settled\n"
        << cluster_.trace();
  }

  bool daemons_die_;
  std::uint32_t nodes_;
  CorosyncCluster cluster_;
};

class CorosyncTest : public ::testing::Test {
 protected:
  void SetUp() override { set_log_level(LogLevel::error); }
  static void TearDownTestSuite() {
    std::cout << all_days << " bad days, " << all_lived.count() / 3'600'000 << " simulated hours\n";
  }
  static void run_seed(std::uint64_t seed, bool daemons_die) {
    SCOPED_TRACE("MAINSTAY_SEED=" + std::to_string(seed) + (daemons_die ? ", daemons die" : ""));
    BadDay day(seed, daemons_die);
    day.run();
    ++all_days;
    all_lived += day.lasted();
  }

 private:
  static inline std::size_t all_days = 0;
  static inline Duration all_lived{0};
};

TEST_F(CorosyncTest, BadDaysOfFixedSeedsEndWell) {
  if (number_from("MAINSTAY_SEED") || number_from("MAINSTAY_SEEDS")) {
    GTEST_SKIP() << "a seed was given";
  }
  for (std::uint64_t seed = 1; seed <= kFixedSeeds && !HasFailure(); ++seed) {
    run_seed(seed, false);
  }
}

TEST_F(CorosyncTest, WhatADeadDaemonLeavesIsNotStartedElsewhere) {
  for (std::uint64_t seed = 1; seed <= kFixedSeeds && !HasFailure(); ++seed) {
    run_seed(seed, true);
  }
}

/// A member starts again while another one hangs, and a third comes back who knows less: the state
/// that wins has no history of what the silent one runs.
TEST_F(CorosyncTest, WhatAHangingDaemonRunsIsNotStartedByOthersThatBegin) {
  for (std::uint64_t seed = 1; seed <= kFixedSeeds && !HasFailure(); ++seed) {
    CorosyncCluster cluster({.nodes = 3, .seed = seed, .planner = {}, .cib = simple_cib({"A"})},
                            {});
    const auto runs = [&] { return cluster.active_on("A").size() == 1 && cluster.one_cluster(); };
    const auto settled_on_two = [&] {
      const auto active = cluster.active_on("A");
      return active.size() == 1 && active.front() != 2;
    };
    for (const std::uint32_t host : {1U, 2U, 3U}) {
      cluster.power_on(host);
    }
    ASSERT_TRUE(cluster.run_until(runs, kSettleTime));
    cluster.partition({{1, 3}, {2}});
    cluster.run_for(Duration{20'000});
    ASSERT_TRUE(cluster.run_until(settled_on_two, kSettleTime));
    cluster.change_marked(1);
    ASSERT_TRUE(cluster.run_until([&] { return cluster.all_answered(); }, Duration{5'000}));
    const std::uint32_t home = cluster.active_on("A").front();
    cluster.pause(home, true, false);
    cluster.restart_daemon(home == 1 ? 3 : 1);
    cluster.heal();
    cluster.run_for(Duration{40'000});
    cluster.resume(home);
    EXPECT_TRUE(cluster.run_until(runs, kSettleTime));
    EXPECT_TRUE(cluster.violations().empty()) << cluster.violations().front() << "\n"
                                              << cluster.trace();
  }
}

/// It is back for a moment: the time that a lost daemon has begins anew.
TEST_F(CorosyncTest, WhatADaemonRunsThatReturnsAndHangsIsNotStartedElsewhere) {
  for (std::uint64_t seed = 1; seed <= kFixedSeeds && !HasFailure(); ++seed) {
    CorosyncCluster cluster({.nodes = 3, .seed = seed, .planner = {}, .cib = simple_cib({"A"})},
                            {});
    const auto runs = [&] { return cluster.active_on("A").size() == 1 && cluster.one_cluster(); };
    for (const std::uint32_t host : {1U, 2U, 3U}) {
      cluster.power_on(host);
    }
    ASSERT_TRUE(cluster.run_until(runs, kSettleTime));
    const std::uint32_t home = cluster.active_on("A").front();
    const std::uint32_t other = home == 1 ? 2 : 1;
    const auto members = [&] { return cluster.controller(other).info().view.members.size(); };
    cluster.kill_daemon(home, Duration{40'000});
    ASSERT_TRUE(cluster.run_until([&] { return members() == 2; }, Duration{5'000}));
    ASSERT_TRUE(cluster.run_until([&] { return members() == 3; }, Duration{60'000}));
    cluster.pause(home, true, false);
    cluster.run_for(Duration{40'000});
    EXPECT_EQ(cluster.active_on("A"), std::vector<std::uint32_t>{home});
    cluster.resume(home);
    EXPECT_TRUE(cluster.run_until(runs, kSettleTime));
    EXPECT_TRUE(cluster.violations().empty()) << cluster.violations().front() << "\n"
                                              << cluster.trace();
  }
}

TEST_F(CorosyncTest, WhatIsAcceptedIsKnownToAHostThatHasMostVotes) {
  for (std::uint64_t seed = 1; seed <= kFixedSeeds && !HasFailure(); ++seed) {
    CorosyncCluster cluster({.nodes = 3, .seed = seed, .planner = {}, .cib = simple_cib({"A"})},
                            {.votes_of_first = 3});
    const auto power = [&](std::initializer_list<std::uint32_t> hosts, bool on) {
      for (const std::uint32_t host : hosts) {
        on ? cluster.power_on(host) : cluster.power_off(host);
      }
    };
    const auto runs = [&] { return cluster.active_on("A").size() == 1; };
    power({1, 2, 3}, true);
    ASSERT_TRUE(cluster.run_until([&] { return runs() && cluster.one_cluster(); }, kSettleTime));
    cluster.change_marked(2);
    ASSERT_TRUE(cluster.run_until([&] { return cluster.all_answered(); }, Duration{1'000}));
    power({1, 2, 3}, false);
    power({1}, true);
    ASSERT_TRUE(cluster.run_until(runs, kSettleTime));
    power({2, 3}, true);
    ASSERT_TRUE(cluster.run_until([&] { return cluster.one_cluster(); }, kSettleTime));
    EXPECT_TRUE(cluster.violations().empty()) << cluster.violations().front() << "\n"
                                              << cluster.trace();
  }
}

TEST_F(CorosyncTest, BadDaysOfFreshSeedsEndWell) {
  run_fresh_seeds([](std::uint64_t seed) {
    run_seed(seed, false);
    run_seed(seed, true);
  });
}

}  // namespace
}  // namespace mainstay::simulation

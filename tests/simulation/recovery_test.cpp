// SPDX-License-Identifier: Apache-2.0
// What dies behind the cluster's back is monitored and comes back by itself, whatever else happens
// at that moment: resources made and removed, moved, their neighbours failing as well.
// MAINSTAY_SEEDS=N makes N runs.
#include <gtest/gtest.h>

#include <cstdlib>

#include "tests/simulation/simulated_cluster.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/controller/simple_planner.h"

namespace mainstay::simulation {
namespace {

constexpr int kRounds = 8;
constexpr Duration kSoon{10'000};

cib::Edit edit(cib::Edit::Kind kind, const std::string& path, const std::string& xml = "") {
  return {.kind = kind, .path = path, .xml = xml, .attributes = {}, .before = {}};
}

class RecoveryRun {
 public:
  explicit RecoveryRun(std::uint64_t seed)
      : cluster_(
            {.nodes = 2, .seed = seed, .two_node = true, .planner = {}, .cib = simple_cib({})}) {}

  void run() {
    cluster_.set_behaviour("", {.shortest = Duration{5}, .longest = Duration{60}});
    cluster_.boot_all();
    ASSERT_TRUE(cluster_.run_until([this] { return cluster_.settled(); }, Duration{60'000}));
    for (int round = 0; round < kRounds && !testing::Test::HasFailure(); ++round) {
      make("A");
      make("B");
      await_active("both are made");
      for (int again = 0; again < 3; ++again) {
        cluster_.run_for(Duration{static_cast<long>(cluster_.random(1'500))});
        if (cluster_.random(3) == 0) {
          monitor_otherwise("A");
        }
        break_both();
        await_active("both were broken");
      }
      move();
      remove("A");
      remove("B");
    }
  }

 private:
  std::string wanted_node() const { return cluster_.node_name(wanted_); }

  void change(const cib::Change& what) {
    const auto id = static_cast<std::uint32_t>(1 + cluster_.random(2));
    const std::uint64_t request = cluster_.change(id, what);
    ASSERT_TRUE(cluster_.run_until([&] { return cluster_.reply(request) != nullptr; }, kSoon));
    ASSERT_FALSE(cluster_.reply(request)->error) << cluster_.reply(request)->error->context;
  }

  void make(const std::string& id) {
    change({edit(cib::Edit::Kind::create, "/cib/configuration/resources",
                 test::primitive(id).op("monitor", "1s", {{"id", id + "-m"}}).xml())});
    prefer(id, cib::Edit::Kind::create);
  }

  void prefer(const std::string& id, cib::Edit::Kind kind) {
    const std::string xml = test::location("where-" + id, id, wanted_node(), "INFINITY").xml();
    change({edit(kind,
                 kind == cib::Edit::Kind::create
                     ? "/cib/configuration/constraints"
                     : "/cib/configuration/constraints/rsc_location[@id='where-" + id + "']",
                 xml)});
  }

  /// The monitor that runs is cancelled, another one begins.
  void monitor_otherwise(const std::string& id) {
    const std::string op = "/cib/configuration/resources/primitive[@id='" + id +
                           "']/operations/op[@id='" + id + "-m']";
    const std::string interval = std::to_string(800 + cluster_.random(400)) + "ms";
    const test::Element monitor("op",
                                {{"id", id + "-m"}, {"name", "monitor"}, {"interval", interval}});
    change({edit(cib::Edit::Kind::replace, op, monitor.xml())});
  }

  void move() {
    wanted_ = 3 - wanted_;
    prefer("A", cib::Edit::Kind::replace);
    prefer("B", cib::Edit::Kind::replace);
    if (cluster_.random(2) == 0) {
      break_both();
    }
    await_active("both are moved");
  }

  void remove(const std::string& id) {
    change({edit(cib::Edit::Kind::remove,
                 "/cib/configuration/constraints/rsc_location[@id='where-" + id + "']"),
            edit(cib::Edit::Kind::remove,
                 "/cib/configuration/resources/primitive[@id='" + id + "']")});
    EXPECT_TRUE(cluster_.run_until([&] { return cluster_.active_on(id).empty(); }, kSoon))
        << id << " is removed and still runs\n"
        << cluster_.trace();
  }

  void break_both() {
    cluster_.break_resource("A");
    cluster_.run_for(Duration{static_cast<long>(cluster_.random(60))});
    cluster_.break_resource("B");
  }

  void await_active(const std::string& when) {
    const std::vector<std::uint32_t> there{wanted_};
    EXPECT_TRUE(cluster_.run_until(
        [&] { return cluster_.active_on("A") == there && cluster_.active_on("B") == there; },
        kSoon))
        << when << ", but not all run on " << wanted_node() << "\n"
        << cluster_.trace() << cluster_.controller(1).cib().text();
  }

  SimulatedCluster cluster_;
  std::uint32_t wanted_ = 2;
};

TEST(Recovery, WhatDiesIsBackSoon) {
  const char* text = std::getenv("MAINSTAY_SEEDS");  // NOLINT(concurrency-mt-unsafe): one thread
  const std::uint64_t seeds = text == nullptr ? 40 : std::strtoull(text, nullptr, 10);
  for (std::uint64_t seed = 1; seed <= seeds && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RecoveryRun(seed).run();
  }
}

/// Nothing happens in the cluster that would make anybody look: the plan itself has said when.
TEST(Recovery, ComesHomeWhenItsFailuresAreForgotten) {
  SimulatedCluster cluster({.nodes = 2, .two_node = true, .planner = {}, .cib = simple_cib({})});
  cluster.boot_all();
  ASSERT_TRUE(cluster.run_until([&] { return cluster.settled(); }, Duration{60'000}));
  const auto runs_on = [&](std::uint32_t node) {
    return [&cluster, node] { return cluster.active_on("A") == std::vector{node}; };
  };
  const test::Element a =
      test::primitive("A")
          .meta({{"migration-threshold", "1", "A-t"}, {"failure-timeout", "6s", "A-f"}}, "A-m")
          .op("monitor", "1s", {{"id", "A-o"}});
  cluster.change(1, {edit(cib::Edit::Kind::create, "/cib/configuration/resources", a.xml()),
                     edit(cib::Edit::Kind::create, "/cib/configuration/constraints",
                          test::location("home", "A", "node1", "100").xml())});
  ASSERT_TRUE(cluster.run_until(runs_on(1), kSoon)) << cluster.trace();
  cluster.run_for(Duration{3'000});
  for (int round = 0; round < 3; ++round) {  // and no failure adds up to those of before
    cluster.break_resource("A");
    ASSERT_TRUE(cluster.run_until(runs_on(2), Duration{2'000})) << cluster.trace();
    EXPECT_TRUE(cluster.run_until(runs_on(1), Duration{8'000})) << cluster.trace();
    cluster.run_for(Duration{2'000});
  }
}

}  // namespace
}  // namespace mainstay::simulation

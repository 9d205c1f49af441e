// SPDX-License-Identifier: Apache-2.0
// What a cluster does once the definition of a resource has changed: with the real scheduler, by
// the history that the controllers write for it.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/simulation/simulated_cluster.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/controller/simple_planner.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kSettleTime{30'000};

class Definition : public testing::Test {
 protected:
  explicit Definition(const std::set<std::string>& clones = {})
      : cluster_({.nodes = 2,
                  .seed = 3,
                  .two_node = true,
                  .planner = {},
                  .cib = simple_cib({}),
                  .clones = clones}) {}

  void change(const cib::Edit& edit, std::uint32_t by = 1) {
    const std::uint64_t request = cluster_.change(by, {edit});
    ASSERT_TRUE(
        cluster_.run_until([&] { return cluster_.reply(request) != nullptr; }, kSettleTime));
    ASSERT_FALSE(cluster_.reply(request)->error) << cluster_.reply(request)->error->context;
  }
  void merge(const std::string& path, const std::string& xml, std::uint32_t by = 1) {
    change(
        {.kind = cib::Edit::Kind::merge, .path = path, .xml = xml, .attributes = {}, .before = {}},
        by);
  }
  void set_option(const std::string& name, const std::string& value) {
    merge("/cib/configuration/crm_config/cluster_property_set",
          test::nvpair("o-" + name, name, value).xml());
  }
  /// A resource R with the parameters "ip" and "state", and a monitor with one of its own.
  void make() {
    cluster_.boot_all();
    ASSERT_TRUE(cluster_.run_until([this] { return cluster_.settled(); }, kSettleTime));
    const test::Element depth = test::nvset("instance_attributes", "R-mp", {{"depth", "1", "R-d"}});
    change({.kind = cib::Edit::Kind::create,
            .path = "/cib/configuration/resources",
            .xml = test::primitive("R")
                       .params({{"ip", "old"}, {"state", "old"}}, "R-p")
                       .op("monitor", "5s", {{"id", "R-m"}}, {depth})
                       .xml(),
            .attributes = {},
            .before = {}});
  }
  void set(const std::string& name, const std::string& value) {
    change({.kind = cib::Edit::Kind::set_attributes,
            .path = "/cib/configuration/resources//nvpair[@id='" + name + "']",
            .xml = {},
            .attributes = {{"value", value}},
            .before = {}});
  }
  /// Nothing is planned any more, and stays so.
  void settle() {
    ASSERT_TRUE(cluster_.run_until([this] { return cluster_.settled(); }, kSettleTime))
        << cluster_.trace() << cluster_.controller(1).cib().text();
    const std::size_t before = cluster_.broadcasts();
    cluster_.run_for(Duration{20'000});
    EXPECT_LE(cluster_.broadcasts(), before + 4)
        << cluster_.trace() << cluster_.controller(1).cib().text();
  }
  void TearDown() override {
    EXPECT_TRUE(cluster_.violations().empty()) << cluster_.violations().front();
  }

  SimulatedCluster cluster_;
};

TEST_F(Definition, AChangeOfWhatFailedElsewhereEndsInRest) {
  cluster_.set_behaviour("R", {.judge = [](const auto& request, auto& outcome) {
                           if (request.action == "start" && request.meta.at("on_node") == "node1") {
                             outcome.exit_code = 1;
                           }
                         }});
  make();
  settle();
  ASSERT_EQ(cluster_.active_on("R"), std::vector<std::uint32_t>{2});
  set("R-ip", "new");
  settle();
  EXPECT_EQ(cluster_.active_on("R").size(), 1U);
}

TEST_F(Definition, AnAgentThatSetsAnAttributeWhileItRecoversIsStartedOnce) {
  cluster_.set_behaviour(
      "R", {.judge = [this](const auto& request, auto&) {
        if (request.action == "start" || request.action == "stop") {
          const std::uint32_t host = request.meta.at("on_node") == "node1" ? 1 : 2;
          cluster_.set_attribute(
              host, {.name = "master-R",
                     .value = request.action == "start" ? std::optional("5") : std::nullopt,
                     .dampening = {},
                     .is_private = false});
        }
      }});
  make();
  settle();
  const std::size_t starts = cluster_.runs("R", "start");
  cluster_.break_resource("R");
  cluster_.run_for(kSettleTime);
  settle();
  EXPECT_EQ(cluster_.runs("R", "start"), starts + 1);
}

TEST_F(Definition, WhatNoNodeCouldRunIsStartedOnceItIsCorrected) {
  cluster_.set_behaviour(
      "R", {.judge = [](const auto& request, auto& outcome) {
        const auto ip = request.parameters.find("ip");
        if (request.action != "stop" && ip != request.parameters.end() && ip->second == "old") {
          outcome.exit_code = 6;  // not configured: no other node is tried
        }
      }});
  make();
  settle();
  ASSERT_TRUE(cluster_.active_on("R").empty());
  set("R-ip", "new");
  settle();
  EXPECT_EQ(cluster_.active_on("R").size(), 1U) << cluster_.controller(1).cib().text();
}

TEST_F(Definition, OnlyWhatTheAgentCannotReloadIsRestarted) {
  const auto kinds = std::make_shared<const model::ParameterKinds>(
      model::ParameterKinds{.restart = " state ", .secret = ""});
  std::optional<std::vector<std::string>> own;
  cluster_.set_behaviour("R", {.judge = [&](const auto& request, auto& outcome) {
                           outcome.kinds = kinds;
                           if (request.interval > Duration{0}) {
                             own = request.own_parameters;
                           }
                         }});
  make();
  settle();
  EXPECT_EQ(own, std::vector<std::string>{"depth"});
  set("R-ip", "new");
  settle();
  EXPECT_EQ(cluster_.runs("R", "reload-agent"), 1U) << cluster_.trace();
  EXPECT_EQ(cluster_.runs("R", "start"), 1U);
  set("R-state", "new");
  settle();
  EXPECT_EQ(cluster_.runs("R", "reload-agent"), 1U);
  EXPECT_EQ(cluster_.runs("R", "start"), 2U);
}

TEST_F(Definition, AChangeElsewhereLeavesALiveMigrationAlone) {
  cluster_.set_behaviour("R", {.shortest = Duration{500}, .longest = Duration{500}});
  make();
  merge("/cib/configuration/resources/primitive[@id='R']",
        test::nvset("meta_attributes", "R-meta", {{"allow-migrate", "true", "R-am"}}).xml());
  settle();
  const std::uint32_t source = cluster_.active_on("R").at(0);
  merge("/cib/configuration/nodes/node[@uname='" + cluster_.node_name(source) + "']",
        test::nvset("instance_attributes", "n-a", {{"standby", "on", "n-s"}}).xml());
  for (const char* step : {"migrate_to", "migrate_from", "stop"}) {
    ASSERT_TRUE(cluster_.run_until([&] { return cluster_.runs("R", step) > 0; }, kSettleTime))
        << step;
    set_option("x", step);
  }
  settle();
  EXPECT_EQ(cluster_.active_on("R"), std::vector<std::uint32_t>{3 - source});
  for (const char* step : {"start", "migrate_to", "migrate_from", "stop"}) {
    EXPECT_EQ(cluster_.runs("R", step), 1U) << step << "\n" << cluster_.trace();
  }
}

TEST_F(Definition, AMonitorBeginsAfterItsStartDelayAndNobodyWaitsForIt) {
  std::size_t monitors = 0;
  cluster_.set_behaviour("R", {.judge = [&](const auto& request, auto&) {
                           monitors += request.interval > Duration{0} ? 1 : 0;
                         }});
  make();
  settle();
  change({.kind = cib::Edit::Kind::set_attributes,
          .path = "/cib/configuration/resources//op",
          .xml = {},
          .attributes = {{"interval", "6s"}, {"start-delay", "2min"}},
          .before = {}});
  settle();
  monitors = 0;
  cluster_.run_for(Duration{90'000});
  EXPECT_EQ(monitors, 0U);
  cluster_.run_for(Duration{60'000});
  EXPECT_GE(monitors, 3U);
  settle();
}

TEST_F(Definition, AResourceWaitsForItsNodeWhileShutdownLockSaysSo) {
  make();
  settle();
  set_option("shutdown-lock", "true");
  const std::uint32_t host = cluster_.active_on("R").at(0);
  const std::uint32_t other = 3 - host;
  for (const bool limited : {false, true}) {
    cluster_.shut_down(host);
    ASSERT_TRUE(cluster_.run_until([&] { return !cluster_.is_up(host); }, kSettleTime));
    cluster_.run_for(Duration{60'000});
    EXPECT_TRUE(cluster_.active_on("R").empty()) << cluster_.trace();
    if (limited) {
      merge("/cib/configuration/crm_config/cluster_property_set",
            test::nvpair("o-l", "shutdown-lock-limit", "3min").xml(), other);
      cluster_.run_for(Duration{60'000});
      EXPECT_TRUE(cluster_.active_on("R").empty());
      cluster_.run_for(Duration{120'000});
      EXPECT_EQ(cluster_.active_on("R"), std::vector{other})
          << cluster_.controller(other).cib().text();
    } else {
      cluster_.boot(host);
      EXPECT_TRUE(cluster_.run_until([&] { return cluster_.settled(); }, kSettleTime));
      EXPECT_EQ(cluster_.active_on("R"), std::vector{host})
          << cluster_.controller(other).cib().text();
    }
  }
}

class DefinitionOfClone : public Definition {
 protected:
  DefinitionOfClone() : Definition({"R"}) {}
};

TEST_F(DefinitionOfClone, ADemotionDoesNotRestartWhatHadFailedBefore) {
  bool fails = false;
  cluster_.set_behaviour(
      "R", {.shortest = Duration{200},
            .longest = Duration{200},
            .judge = [&](const auto& request, auto& outcome) {
              const std::uint32_t host = request.meta.at("on_node") == "node1" ? 1 : 2;
              if (request.action == "start") {
                cluster_.set_attribute(
                    host, {.name = "master-R", .value = "5", .dampening = {}, .is_private = false});
              }
              if (outcome.exit_code == 8 && request.interval > Duration{0} && fails) {
                fails = false;
                outcome.exit_code = 1;
              }
            }});
  cluster_.boot_all();
  ASSERT_TRUE(cluster_.run_until([this] { return cluster_.settled(); }, kSettleTime));
  const test::Element r = test::primitive("R")
                              .op("monitor", "5s", {{"id", "R-m"}, {"role", "Promoted"}})
                              .op("monitor", "6s", {{"id", "R-u"}, {"role", "Unpromoted"}});
  const test::NvPairs meta = {{"promotable", "true", "C-p"}, {"target-role", "Promoted", "C-t"}};
  change({.kind = cib::Edit::Kind::create,
          .path = "/cib/configuration/resources",
          .xml = test::clone("C", r).meta(meta, "C-m").xml(),
          .attributes = {},
          .before = {}});
  settle();
  ASSERT_EQ(cluster_.promoted_on("R").size(), 1U) << cluster_.controller(1).cib().text();
  fails = true;
  cluster_.run_for(kSettleTime);
  settle();
  ASSERT_FALSE(fails);
  ASSERT_EQ(cluster_.promoted_on("R").size(), 1U) << cluster_.controller(1).cib().text();
  const std::size_t starts = cluster_.runs("R", "start");
  const std::size_t demotions = cluster_.runs("R", "demote");
  set("C-t", "Unpromoted");
  ASSERT_TRUE(
      cluster_.run_until([&] { return cluster_.runs("R", "demote") > demotions; }, kSettleTime));
  set_option("x", "y");
  settle();
  EXPECT_TRUE(cluster_.promoted_on("R").empty());
  EXPECT_EQ(cluster_.runs("R", "start"), starts) << cluster_.trace();
}

TEST_F(Definition, WhatIsRemovedWhileItsDaemonIsGoneIsStopped) {
  make();
  settle();
  const std::uint32_t host = cluster_.active_on("R").at(0);
  cluster_.kill_daemon(host);
  cluster_.run_for(Duration{1'000});
  change({.kind = cib::Edit::Kind::remove,
          .path = "/cib/configuration/resources/primitive[@id='R']",
          .xml = {},
          .attributes = {},
          .before = {}},
         3 - host);
  cluster_.run_for(Duration{1'000});
  ASSERT_EQ(cluster_.active_on("R"), std::vector<std::uint32_t>{host});
  cluster_.boot(host);
  EXPECT_TRUE(cluster_.run_until([this] { return cluster_.active_on("R").empty(); }, kSettleTime))
      << cluster_.trace();
  settle();
}

TEST_F(Definition, AnEarlierReleaseAmongThemIsToldNothingNew) {
  cluster_.install(2, 1);
  cluster_.set_behaviour("R", {.judge = [](const auto&, auto& outcome) {
                           outcome.kinds = std::make_shared<const model::ParameterKinds>(
                               model::ParameterKinds{.restart = " state ", .secret = ""});
                         }});
  make();
  settle();
  set("R-ip", "new");
  settle();
  EXPECT_EQ(cluster_.runs("R", "reload-agent"), 0U);
  EXPECT_EQ(cluster_.runs("R", "start"), 2U);
  EXPECT_EQ(cluster_.controller(1).cib().text().find("op-restart-digest"), std::string::npos);
}

}  // namespace
}  // namespace mainstay::simulation

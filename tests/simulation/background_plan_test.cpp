// SPDX-License-Identifier: Apache-2.0
// Events that arrive while the DC computes a transition outside its event loop.
#include <gmock/gmock.h>

#include "tests/simulation/fencing_cluster.h"

namespace mainstay::simulation {
namespace {

class BackgroundPlans : public FencingTest {
 protected:
  void begin(Duration plan_time) {
    make({.nodes = 3, .delay = ""});
    cluster().delay_plans(plan_time);
  }
  void set(std::uint32_t node, const std::string& name, const std::string& value) {
    cluster().set_attribute(node, {.name = name, .value = value});
  }
  /// Causes a change every 200 ms, and returns whether A has left node1 within a minute.
  bool moves_despite(const std::function<void(int)>& change) {
    set(1, "standby", "on");
    for (int step = 0; step < 300; ++step) {
      change(step);
      cluster().run_for(Duration{200});
      if (active().size() == 1 && active() != Ids{1}) {
        return true;
      }
    }
    return false;
  }
};

TEST_F(BackgroundPlans, DelayNeitherMonitorsNorFencing) {
  begin(Duration{60'000});
  const std::size_t monitors = cluster().runs("A", "monitor");
  set(1, "standby", "on");
  cluster().run_for(Duration{25'000});
  EXPECT_GE(cluster().runs("A", "monitor"), monitors + 2);
  EXPECT_THAT(first_blocked(2), testing::HasSubstr("still computing"));
  EXPECT_FALSE(cluster().settled());
  cluster().fence(1, "node3", "off");
  cluster().run_for(Duration{1'000});
  EXPECT_EQ(fenced(3, "off"), 1U);
  EXPECT_EQ(cluster().delayed_plans(), 1U);
}

TEST_F(BackgroundPlans, StartNothingIfTheyAreOutdated) {
  begin(Duration{1'000});
  set(1, "standby", "on");
  cluster().run_for(Duration{500});
  set(1, "maintenance", "true");
  cluster().run_for(Duration{10'000});
  EXPECT_TRUE(cluster().settled());
  EXPECT_EQ(cluster().runs("A", "stop"), 0U);
}

TEST_F(BackgroundPlans, ProgressDuringAStreamOfAttributes) {
  begin(Duration{1'000});
  EXPECT_TRUE(moves_despite([this](int step) { set(2, "master-other", std::to_string(step)); }));
}

TEST_F(BackgroundPlans, ProgressDuringAStreamOfConfigurationChanges) {
  begin(Duration{1'000});
  EXPECT_TRUE(moves_despite([this](int) { cluster().change_marked(2); }));
}

TEST_F(BackgroundPlans, ProgressDuringAStreamOfChangesHoweverLongTheyTake) {
  begin(Duration{15'000});
  set(1, "standby", "on");
  for (int second = 0; second < 100 && cluster().runs("A", "stop") == 0; ++second) {
    cluster().change_marked(2);
    cluster().run_for(Duration{1'000});
  }
  EXPECT_EQ(cluster().runs("A", "stop"), 1U);
}

TEST_F(BackgroundPlans, AreNotRepeatedForEachProbeAfterARestart) {
  Configuration with{.options = {{"node-action-limit", "2"}}, .delay = ""};
  for (int number = 0; number < 40; ++number) {
    with.resources.push_back(test::primitive("r" + std::to_string(number)));
  }
  make(with);
  cluster().delay_plans(Duration{500});
  cluster().restart_daemon(2);
  cluster().run_for(Duration{60'000});
  EXPECT_TRUE(cluster().settled());
  EXPECT_LE(cluster().delayed_plans(), 5U);
  EXPECT_EQ(cluster().runs("r0", "stop") + cluster().runs("r1", "stop"), 0U);
}

class OvertakenPlans : public BackgroundPlans {
 protected:
  /// Two plans are wasted, and the third has just begun.
  void SetUp() override {
    begin(Duration{8'000});
    set(1, "standby", "on");
    for (std::size_t plan = 1; plan <= 2; ++plan) {
      cluster().run_for(Duration{500});
      cluster().change_marked(2);
      until([&] { return cluster().delayed_plans() > plan; });
    }
    cluster().change_marked(2);
    cluster().run_for(Duration{500});
    ASSERT_EQ(cluster().runs("A", "stop"), 0U) << "a plan was computed in the event loop";
  }
};

TEST_F(OvertakenPlans, AreFollowedByOneThatChangesCannotOvertake) {
  cluster().run_for(Duration{8'000});
  EXPECT_EQ(cluster().runs("A", "stop"), 1U);
  until([this] { return cluster().settled(); });
}

TEST_F(OvertakenPlans, DoNotDelayFencing) {
  cluster().fence(2, "node3", "off");
  cluster().run_for(Duration{1'000});
  EXPECT_EQ(fenced(3, "off"), 1U);
}

TEST_F(OvertakenPlans, KeepTheOrderOfMessagesAndViews) {
  cluster().crash(2);
  until([this] { return cluster().settled() && active().size() == 1 && active() != Ids{1}; });
}

TEST_F(BackgroundPlans, AreNotMadeForAnAttributeUntilARuleNamesIt) {
  begin(Duration{100});
  set(1, "color", "green");
  cluster().run_for(Duration{1'000});
  EXPECT_EQ(cluster().delayed_plans(), 0U);
  EXPECT_TRUE(cluster().settled());
  cluster().change(
      1, {{.path = "/cib/configuration/constraints",
           .xml = "<rsc_location id='red' rsc='A'><rule id='r' score='-INFINITY'><expression "
                  "id='e' attribute='color' operation='eq' value='red'/></rule></rsc_location>"}});
  cluster().run_for(Duration{1'000});
  set(1, "color", "red");
  until([this] { return active().size() == 1 && active() != Ids{1}; });
}

}  // namespace
}  // namespace mainstay::simulation

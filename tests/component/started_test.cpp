// SPDX-License-Identifier: Apache-2.0
// What was started is stopped, whatever has become of its configuration: routes of the real kernel
// in a network namespace of their own, through a real agent host.
#include <sched.h>

#include <cstdlib>

#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

class StartedRoute : public ExecutorTest {
 protected:
  void SetUp() override {
    if (::geteuid() != 0 || ::unshare(CLONE_NEWNET) != 0) {
      GTEST_SKIP() << "network namespaces need root";
    }
    ASSERT_EQ(shell("ip link set lo up && ip link add eth0 type veth peer name eth1 && "
                    "ip link set eth0 up && ip link set eth1 up && "
                    "ip addr add 192.168.56.11/24 dev eth0"),
              0);
    restart();
  }
  /// As a restart of mainstayd does.
  void restart() {
    started_directory = directory_ + "/started";
    start(AGENT_PLUGIN_DIR, TEST_OCF_ROOT);
  }
  static int shell(const std::string& command) {
    return std::system(command.c_str());  // NOLINT(cert-env33-c)
  }
  static bool has_route(const std::string& destination) {
    return shell("ip route show " + destination + " | grep -q eth0") == 0;
  }
  model::ActionRequest route(const std::string& action, const std::string& destination) {
    model::ActionRequest wanted = request("ocf:heartbeat:Route", "R", action);
    wanted.parameters = {{"destination", destination}, {"device", "eth0"}};
    wanted.own_parameters.emplace();
    return wanted;
  }
  void begin() {
    ASSERT_EQ(perform(route("start", "10.9.0.0/16")).exit_code, 0);
    ASSERT_TRUE(has_route("10.9.0.0/16"));
  }
};

TEST_F(StartedRoute, IsRemovedThoughItsDestinationWasChanged) {
  begin();
  EXPECT_EQ(perform(route("monitor", "10.7.0.0/16")).exit_code, 0);
  EXPECT_EQ(perform(route("stop", "10.7.0.0/16")).exit_code, 0);
  EXPECT_FALSE(has_route("10.9.0.0/16"));
}

TEST_F(StartedRoute, IsRemovedThoughItsConfigurationIsSpoilt) {
  begin();
  EXPECT_EQ(perform(route("stop", "no network")).exit_code, 0);
  EXPECT_FALSE(has_route("10.9.0.0/16"));
}

TEST_F(StartedRoute, IsRemovedThoughItIsGoneFromTheCibAndTheDaemonIsAnother) {
  begin();
  restart();
  model::ActionRequest stop = request("ocf:heartbeat:Route", "R", "stop");
  EXPECT_EQ(perform(stop).exit_code, 0);
  EXPECT_FALSE(has_route("10.9.0.0/16"));
  EXPECT_TRUE(std::filesystem::is_empty(directory_ + "/started"));
}

TEST_F(StartedRoute, IsFoundByAProbeThatTellsWhatItFound) {
  begin();
  restart();
  const model::ActionOutcome found = perform(route("monitor", "10.7.0.0/16"));
  EXPECT_EQ(found.exit_code, 0);
  ASSERT_TRUE(found.run_as);
  EXPECT_EQ(found.run_as->parameters.at("destination"), "10.9.0.0/16");
}

TEST_F(StartedRoute, IsFoundByAProbeWithoutAnAgentUntilItHasStopped) {
  const auto probe = [this] {
    model::ActionRequest wanted = request("ocf:heartbeat:Route", "R", "monitor");
    wanted.agent = {};
    return perform(wanted);
  };
  begin();
  EXPECT_EQ(probe().exit_code, 0);
  ASSERT_EQ(perform(route("stop", "10.9.0.0/16")).exit_code, 0);
  const model::ActionOutcome stopped = probe();
  EXPECT_EQ(stopped.status, model::OperationStatus::done);
  EXPECT_EQ(stopped.exit_code, 7);
}

TEST_F(StartedRoute, IsForgottenByAProbeThatFindsWhatIsWantedInstead) {
  begin();
  ASSERT_EQ(shell("ip route del 10.9.0.0/16; ip route add 10.7.0.0/16 dev eth0"), 0);
  const model::ActionOutcome found = perform(route("monitor", "10.7.0.0/16"));
  EXPECT_EQ(found.exit_code, 0);
  EXPECT_FALSE(found.run_as);
  EXPECT_EQ(perform(route("stop", "10.6.0.0/16")).exit_code, 0);
  EXPECT_FALSE(has_route("10.7.0.0/16"));
}

TEST_F(ExecutorTest, TellsWhichChangesAnAgentCannotReload) {
  const auto started = perform(request("ocf:heartbeat:Dummy", "D", "start"));
  ASSERT_TRUE(started.kinds);
  EXPECT_EQ(started.kinds->restart, " state ");
  // A route that is only started anew would leave the old one.
  const auto route = perform(request("ocf:heartbeat:Route", "R", "start"));
  ASSERT_TRUE(route.kinds);
  EXPECT_EQ(route.kinds->restart, std::nullopt);
  const auto script = perform(request("ocf:test:Scripted", "S", "start"));
  ASSERT_TRUE(script.kinds);
  EXPECT_EQ(script.kinds->restart, std::nullopt);
}

}  // namespace
}  // namespace mainstay

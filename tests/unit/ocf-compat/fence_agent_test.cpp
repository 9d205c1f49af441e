// SPDX-License-Identifier: Apache-2.0
// What a fence agent is told, and what of it may be seen by others.
#include "ocf-compat/fence_agent.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace {

using mainstay::agent::AgentCall;
using mainstay::agent::AgentInfo;
using mainstay::agent::OcfExitCode;
using mainstay::ocf::fence_options;
using testing::HasSubstr;
using testing::Not;

AgentInfo power_switch(std::vector<std::string> parameters) {
  AgentInfo info;
  for (std::string& name : parameters) {
    info.parameters.push_back({.name = std::move(name)});
  }
  for (const char* action : {"off", "on", "reboot", "list", "status", "monitor"}) {
    info.actions.push_back({.name = action});
  }
  return info;
}

AgentCall fence(const std::string& action, std::map<std::string, std::string> parameters) {
  AgentCall call;
  call.standard = "stonith";
  call.type = "fence_trial";
  call.action = action;
  call.parameters = std::move(parameters);
  call.meta = {{"on_node", "node1"}, {"fence_target", "node2"}, {"fence_port", "7"}};
  return call;
}

TEST(FenceOptions, KeepTheNodenameOfTheDevice) {
  EXPECT_EQ(*fence_options(fence("off", {{"nodename", "192.168.56.12"}}), power_switch({})),
            "nodename=192.168.56.12\nport=7\naction=off\n");
}

TEST(FenceOptions, SayTheTargetAndLastTheAction) {
  const AgentInfo info = power_switch({"port", "plug"});
  EXPECT_EQ(*fence_options(fence("off", {{"ip", "10.0.0.1"},
                                         {"pcmk_host_map", "node2:7"},
                                         {"action", "reboot"},
                                         {"stonith-timeout", "3"}}),
                           info),
            "ip=10.0.0.1\nnodename=node2\nplug=7\naction=off\n");
  EXPECT_EQ(*fence_options(fence("off", {}), power_switch({"port"})),
            "nodename=node2\nport=7\naction=off\n");
  EXPECT_EQ(*fence_options(fence("off", {}), power_switch({})),
            "nodename=node2\nport=7\naction=off\n");
}

TEST(FenceOptions, ADeviceWithAPortOfItsOwnKeepsIt) {
  const AgentInfo info = power_switch({"port", "plug"});
  EXPECT_EQ(*fence_options(fence("off", {{"port", "3"}}), info),
            "port=3\nnodename=node2\naction=off\n");
  EXPECT_EQ(*fence_options(fence("off", {{"port", "dynamic"}}), info),
            "nodename=node2\nplug=7\naction=off\n");
  EXPECT_EQ(*fence_options(fence("off", {{"pcmk_host_argument", "uuid"}}), info),
            "nodename=node2\nuuid=7\naction=off\n");
  EXPECT_EQ(*fence_options(fence("off", {{"pcmk_host_argument", "none"}}), info),
            "nodename=node2\naction=off\n");
}

TEST(FenceOptions, ActionsMayBeCalledOtherwise) {
  AgentInfo info = power_switch({});
  EXPECT_EQ(*fence_options(fence("reboot", {{"pcmk_reboot_action", "off"}}), info),
            "nodename=node2\nport=7\naction=off\n");
  std::erase_if(info.actions, [](const auto& action) { return action.name == "reboot"; });
  EXPECT_EQ(*fence_options(fence("reboot", {{"pcmk_off_action", "diag"}}), info),
            "nodename=node2\nport=7\naction=diag\n");
  AgentCall start = fence("start", {});
  start.meta.clear();
  EXPECT_EQ(*fence_options(start, info), "action=monitor\n");
}

TEST(FenceOptions, AValueCannotBringAnActionOfItsOwn) {
  EXPECT_FALSE(fence_options(fence("monitor", {{"password", "a\naction=off"}}), power_switch({})));
}

/// An agent of the test's own, which writes down how it was run.
class FenceAgent : public testing::Test {
 protected:
  void SetUp() override {
    directory_ = testing::TempDir() + "fence" + std::to_string(::getpid());
    std::filesystem::create_directories(directory_);
    installation_.fence_directory = directory_;
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  void install(const std::string& script) const {
    const std::string path = directory_ + "/fence_trial";
    std::ofstream(path) << "#!/bin/sh\necho run \"$@\" >>" << directory_ << "/runs\ncat >"
                        << directory_ << "/input\n"
                        << script;
    ASSERT_EQ(::chmod(path.c_str(), 0755), 0);
  }
  std::string written(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(directory_ + "/" + name).rdbuf();
    return text.str();
  }
  mainstay::ocf::ShellOutcome run(const AgentCall& call) {
    return mainstay::ocf::run_fence_agent(
        call, power_switch({"plug"}), installation_, [](int) {},
        [this](mainstay::agent::LogSeverity, const std::string& line) { log_ += line + "\n"; });
  }

  std::string directory_;
  std::string log_;
  mainstay::ocf::Installation installation_;
};

TEST_F(FenceAgent, ReadsItsOptionsFromStdinAlone) {
  install("exit 0\n");
  EXPECT_EQ(run(fence("off", {{"password", "hidden"}})).result.code, OcfExitCode::success);
  EXPECT_EQ(written("input"), "password=hidden\nnodename=node2\nplug=7\naction=off\n");
  EXPECT_EQ(written("runs"), "run\n");
}

TEST_F(FenceAgent, TellsNobodyItsPasswords) {
  install(
      "echo 'Executing: tool -P hidden' >&2\necho '2026 ERROR: no login with hidden' >&2\n"
      "echo '2026 ERROR: use -h for usage' >&2\n"
      "exit 1\n");
  const auto outcome = run(fence("off", {{"password", "hidden"}, {"pcmk_off_retries", "1"}}));
  EXPECT_EQ(outcome.result.code, OcfExitCode::err_generic);
  EXPECT_EQ(outcome.result.reason, "no login with ***");
  EXPECT_THAT(log_, HasSubstr("tool -P ***"));
  EXPECT_THAT(log_, Not(HasSubstr("hidden")));
}

TEST_F(FenceAgent, IsTriedAgainAsOftenAsItsDeviceSays) {
  install("test $(wc -l <" + directory_ + "/runs) -ge 2\n");
  EXPECT_EQ(run(fence("off", {})).result.code, OcfExitCode::success);
  EXPECT_EQ(written("runs"), "run\nrun\n");
}

TEST_F(FenceAgent, SaysWhetherItsDeviceKnowsTheTarget) {
  install("printf 'node1,one\\nNODE2,two\\n'\n");
  EXPECT_EQ(run(fence("list", {})).result.code, OcfExitCode::success);
  EXPECT_EQ(written("input"), "action=list\n");
  install("echo 'node22,node 2'\n");
  EXPECT_THAT(run(fence("list", {})).result.reason, HasSubstr("does not list node2"));
  install("exit 2\n");  // it is off
  EXPECT_EQ(run(fence("status", {})).result.code, OcfExitCode::success);
  install("exit 1\n");
  EXPECT_EQ(run(fence("status", {{"pcmk_status_retries", "1"}})).result.code,
            OcfExitCode::err_generic);
}

TEST_F(FenceAgent, IsEndedAtItsTimeout) {
  install("exec sleep 1000\n");
  AgentCall call = fence("off", {});
  call.timeout = std::chrono::milliseconds(100);
  EXPECT_TRUE(run(call).timed_out);
  EXPECT_EQ(written("runs"), "run\n");
}

TEST_F(FenceAgent, DescribesItselfWhenItIsTheOneAsked) {
  install(
      "echo '<resource-agent name=\"fence_trial\"><parameters><parameter name=\"plug\"/>"
      "</parameters><actions><action name=\"off\"/></actions></resource-agent>'\n");
  const auto info = describe_fence_agent(installation_, "fence_trial");
  ASSERT_TRUE(info) << info.error().context;
  EXPECT_EQ(info->parameters.front().name, "plug");
  EXPECT_EQ(written("input"), "action=metadata\n");
  EXPECT_FALSE(describe_fence_agent(installation_, "../fence_trial"));
  EXPECT_FALSE(describe_fence_agent(installation_, "sh"));
  EXPECT_EQ(list_fence_agents(installation_), std::vector<std::string>{"fence_trial"});
}

TEST(FenceReboot, AFabricAgentIsNotSwitchedBackOn) {
  AgentCall call = fence("on", {});
  call.meta["fence_completes_reboot"] = "true";
  // The agent is not installed, so an attempt to run it fails.
  const auto is_run = [&](const AgentInfo& info) {
    return mainstay::ocf::run_fence_agent(call, info, {}, {}, {}).result.code !=
           OcfExitCode::success;
  };
  EXPECT_TRUE(is_run(power_switch({})));
  EXPECT_FALSE(is_run({.actions = {{.name = "on", .automatic = true}}}));
  EXPECT_FALSE(is_run({.actions = {{.name = "on", .on_target = true}}}));
  EXPECT_FALSE(is_run({.actions = {{.name = "off"}}}));
}

}  // namespace

// SPDX-License-Identifier: Apache-2.0
// A partial plugin in front of a script, with real agent hosts.
#include <sys/stat.h>

#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

class PartialPlugin : public ExecutorTest {
 protected:
  PartialPlugin() {
    start(TEST_PLUGIN_DIR, TEST_OCF_ROOT);
    executor_->on_change([this](const std::string&) { ++hints_; });
    write("state", "primary");
  }

  void write(const std::string& name, const std::string& text) {
    std::ofstream(directory_ + "/" + name) << text;
  }
  model::ActionRequest action(const std::string& name, Duration interval = Duration(0)) {
    model::ActionRequest wanted = request("ocf:test:Counted", "r", name);
    wanted.parameters = parameters_;
    wanted.parameters["state"] = directory_ + "/state";
    wanted.interval = interval;
    return wanted;
  }
  model::ActionRequest monitor() { return action("monitor", Duration(10'000)); }
  /// Whether the script has run for the action.
  bool runs_script(const model::ActionRequest& wanted, int exit_code = 0) {
    const std::size_t before = read_file("state.runs").size();
    last_ = perform(wanted);
    EXPECT_EQ(last_.exit_code, exit_code) << last_.exit_reason;
    EXPECT_EQ(last_.status, model::OperationStatus::done);
    EXPECT_EQ(last_.exit_reason + last_.note, "");
    return read_file("state.runs").size() > before;
  }

  model::Values parameters_;
  model::ActionOutcome last_;
  int hints_ = 0;
};

TEST_F(PartialPlugin, RepeatsTheScriptsResultWhileTheObservationIsTheSame) {
  write("state.code", "8");
  EXPECT_TRUE(runs_script(monitor(), 8));
  EXPECT_FALSE(runs_script(monitor(), 8));
  EXPECT_FALSE(last_.watched);
  write("state", "secondary");
  write("state.code", "0");
  EXPECT_TRUE(runs_script(monitor()));
  EXPECT_FALSE(runs_script(monitor()));
}

TEST_F(PartialPlugin, NeverRepeatsAFailure) {
  write("state.code", "7");
  EXPECT_TRUE(runs_script(monitor(), 7));
  EXPECT_TRUE(runs_script(monitor(), 7));
}

TEST_F(PartialPlugin, AMonitorWithoutAnObservationIsNotRepeated) {
  EXPECT_TRUE(runs_script(monitor()));
  write("state", "");
  EXPECT_TRUE(runs_script(monitor()));
  EXPECT_TRUE(runs_script(monitor()));
  write("state", "primary");
  EXPECT_TRUE(runs_script(monitor()));
}

TEST_F(PartialPlugin, TheScriptRunsEveryOtherActionAndTheMonitorAfterIt) {
  for (const char* name : {"start", "monitor", "promote", "notify", "stop"}) {
    EXPECT_TRUE(runs_script(action(name))) << name;
    EXPECT_TRUE(runs_script(monitor())) << name;
    EXPECT_FALSE(runs_script(monitor())) << name;
  }
}

TEST_F(PartialPlugin, EachMonitorOperationHasItsOwnResult) {
  EXPECT_TRUE(runs_script(monitor()));
  EXPECT_TRUE(runs_script(action("monitor", Duration(60'000))));
  EXPECT_FALSE(runs_script(monitor()));
  EXPECT_FALSE(runs_script(action("monitor", Duration(60'000))));
}

TEST_F(PartialPlugin, IsNotUsedForUnknownParametersOrOnRequest) {
  for (int run = 0; run < 2; ++run) {
    model::ActionRequest unknown = monitor();
    unknown.parameters["other"] = "1";
    EXPECT_TRUE(runs_script(unknown));
    model::ActionRequest forced = monitor();
    forced.force_shell = true;
    EXPECT_TRUE(runs_script(forced));
  }
  EXPECT_EQ(executor_->host_pid(TEST_PLUGIN_DIR "/partial.so"), 0);
}

TEST_F(PartialPlugin, TheScriptDecidesAfterAnEvent) {
  parameters_["events"] = directory_ + "/events";
  ASSERT_EQ(::mkfifo(parameters_["events"].c_str(), 0600), 0);
  EXPECT_TRUE(runs_script(monitor()));
  EXPECT_TRUE(last_.watched);
  EXPECT_FALSE(runs_script(monitor()));
  EXPECT_TRUE(last_.watched);
  write("events", "x");
  run_until([this] { return hints_ > 0; });
  write("state.code", "7");
  EXPECT_TRUE(runs_script(monitor(), 7));
}

TEST_F(PartialPlugin, ACrashOrAHangOfThePluginIsNoFailureOfTheResource) {
  for (const char* fault : {"hang", "crash", "crash"}) {
    write("state", fault);
    EXPECT_TRUE(runs_script(monitor())) << fault;
  }
}

TEST_F(PartialPlugin, IsNoAgentWithoutItsScript) {
  start(TEST_PLUGIN_DIR, directory_);
  EXPECT_EQ(perform(monitor()).exit_code, model::kOcfErrInstalled);
  EXPECT_EQ(perform(request("ocf:mainstay:Counted", "r", "start")).exit_code,
            model::kOcfErrInstalled);
}

}  // namespace
}  // namespace mainstay

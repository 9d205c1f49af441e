// SPDX-License-Identifier: Apache-2.0
// The life of a unit on a fake bus; drop-ins go to a folder of the test.
#include "plugins/shared/systemd/unit_control.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>

#include "tests/unit/plugins/action_call.h"

namespace {

using mainstay::Done;
using mainstay::Errc;
using mainstay::Error;
using mainstay::fail;
using mainstay::Result;
using mainstay::Status;
using mainstay::agent::ActionContext;
using mainstay::agent::ActionResult;
using mainstay::agent::OcfExitCode;
using namespace mainstay::systemd;  // NOLINT(google-build-using-namespace): the folder under test

/// What a systemd of values knows and was asked.
struct FakeSystemd {
  UnitState state{
      .load_state = "loaded", .active_state = "inactive", .sub_state = "dead", .result = "success"};
  LoadedFiles files{.drop_ins = {"/etc/systemd/system/a.service.d/mine.conf"}, .outdated = false};
  bool is_loaded = true;
  std::string start_result = "done";
  std::string state_after_start = "active";
  std::string state_after_stop = "inactive";
  std::string last_words;
  UnitProcesses processes;   ///< one exits whenever they are counted
  std::deque<Error> errors;  ///< answers to the next calls, one each
  std::vector<std::string> asked;
};

class FakeBus : public Bus {
 public:
  explicit FakeBus(FakeSystemd& systemd) : systemd_(systemd) {}
  ~FakeBus() override { EXPECT_FALSE(is_kept_) << "a reference to the unit was not released"; }

  Result<UnitState> unit_state(const std::string&, Deadline) override {
    return answer("state", systemd_.state);
  }
  Result<UnitState> settled_state(const std::string&, Deadline) override {
    return answer("settled", systemd_.state);
  }
  Result<std::string> start(const std::string&, Deadline) override {
    auto result = answer<std::string>("start", systemd_.start_result);
    if (result) {
      systemd_.state.active_state = systemd_.state_after_start;
    }
    return result;
  }
  Status request_stop(const std::string&, Ordering, Deadline) override {
    auto result = answer("stop", Done{});
    if (result) {
      systemd_.state.active_state = systemd_.state_after_stop;
    }
    return result;
  }
  Status await_job_end(const std::vector<std::string>&, Deadline) override { return Done{}; }
  Result<std::vector<Job>> jobs(Deadline) override { return std::vector<Job>(); }
  Result<std::vector<std::string>> related(const std::string&, std::initializer_list<const char*>,
                                           Deadline) override {
    return std::vector<std::string>();
  }
  Result<bool> stops_when_unneeded(const std::string&, Deadline) override { return false; }
  Status kill(const std::string&, int, Deadline) override { return Done{}; }
  Result<LoadedFiles> loaded_files(const std::string&, Deadline) override {
    EXPECT_FALSE(is_kept_) << "a referenced unit keeps its old files, which forces a reload";
    const auto files = answer("files", systemd_.files);
    return systemd_.is_loaded ? files : fail(Errc::not_found, "Unit a.service not loaded.");
  }
  Status begin_reload(Deadline) override { return answer("begin reload", Done{}); }
  void keep_loaded(const std::string&, bool keep, Deadline) override { is_kept_ = keep; }
  Status reset_failed(const std::string&, Deadline) override {
    EXPECT_FALSE(is_kept_) << "the reset must unload the unit";
    return answer("reset", Done{});
  }
  Result<std::vector<std::string>> unit_files(Deadline) override {
    return answer("list", std::vector<std::string>{});
  }
  Result<int> main_process(const std::string&, Deadline) override { return answer("pid", 1); }
  Result<std::string> control_group(const std::string&, Deadline) override { return std::string(); }
  Result<UnitProcesses> processes(const std::string&, Deadline) override {
    const UnitProcesses found = systemd_.processes;
    systemd_.processes.count -= found.count > 0 ? 1 : 0;
    return found;
  }
  std::string last_words(const std::string&, std::chrono::milliseconds, Deadline) override {
    return systemd_.last_words;
  }

 private:
  template <class T>
  Result<T> answer(const std::string& question, T value) {
    systemd_.asked.push_back(question);
    if (!systemd_.errors.empty()) {
      const Error error = systemd_.errors.front();
      systemd_.errors.pop_front();
      return error;
    }
    return value;
  }

  FakeSystemd& systemd_;
  bool is_kept_ = false;
};

class UnitAgent : public mainstay::agent::ResourceAgent {
 public:
  explicit UnitAgent(const UnitControl& control) : control_(control) {}
  ActionResult start(const ActionContext& context) override {
    return control_.start(context, "a.service");
  }
  ActionResult stop(const ActionContext& context) override {
    return control_.stop(context, "a.service");
  }
  ActionResult monitor(const ActionContext& context) override {
    return control_.monitor(context, "a.service");
  }

 private:
  const UnitControl& control_;
};

class UnitControlTest : public ::testing::Test {
 protected:
  void SetUp() override {
    std::string name = ::testing::TempDir() + "units-XXXXXX";
    ASSERT_NE(::mkdtemp(name.data()), nullptr);
    root_ = name;
  }
  void TearDown() override { std::filesystem::remove_all(root_); }

  ActionResult run(const std::string& action,
                   std::chrono::milliseconds timeout = std::chrono::seconds(20)) {
    const UnitControl control(
        [this]() -> Result<std::unique_ptr<Bus>> {
          return std::unique_ptr<Bus>(std::make_unique<FakeBus>(systemd_));
        },
        Escalation::none, root_);
    UnitAgent agent(control);
    mainstay::testing::ActionCall call{.action = action == "probe" ? "monitor" : action};
    call.recurring = action != "probe";
    call.meta = meta_;
    call.timeout = timeout;
    return call.run(agent, mainstay::testing::record_with_defaults({}));
  }
  bool has_drop_in() const { return std::filesystem::exists(drop_in_file(root_, "a.service")); }

  std::string root_;
  std::map<std::string, std::string> meta_;
  FakeSystemd systemd_;
};

TEST_F(UnitControlTest, StartTakesTheUnitOver) {
  EXPECT_EQ(run("start").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked,
            (std::vector<std::string>{"state", "start", "settled", "files", "begin reload"}));
  EXPECT_TRUE(has_drop_in());
}

TEST_F(UnitControlTest, AStartWithFilesReadAnewReloadsNothing) {
  systemd_.files.drop_ins.push_back(drop_in_file(root_, "a.service"));
  run("start");
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"state", "start", "settled", "files"}));
}

TEST_F(UnitControlTest, AStartWithOutdatedFilesReloads) {
  systemd_.files = {.drop_ins = {drop_in_file(root_, "a.service")}, .outdated = true};
  run("start");
  EXPECT_EQ(systemd_.asked.back(), "begin reload");
}

TEST_F(UnitControlTest, AStopOfAUnitThatWasDroppedReloadsNothing) {
  run("start");
  systemd_.asked.clear();
  run("stop");
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"stop", "state", "files"}));
}

TEST_F(UnitControlTest, StopWaitsUntilTheControlGroupIsEmpty) {
  systemd_.state_after_stop = "failed";
  systemd_.processes.count = 2;
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.processes.count, 0U);
}

TEST_F(UnitControlTest, IsNotStoppedWhileItsProcessesRun) {
  systemd_.state_after_stop = "failed";
  systemd_.processes.count = 100;
  const ActionResult stop = run("stop", std::chrono::milliseconds(100));
  EXPECT_EQ(stop.code, OcfExitCode::err_generic);
  EXPECT_TRUE(
      stop.reason.starts_with("cannot stop a.service: 100 of its processes are still running"));
  EXPECT_EQ(run("probe").code, OcfExitCode::err_generic);
}

TEST_F(UnitControlTest, LeavesChildrenThatTheKillModeSpares) {
  systemd_.processes = {.count = 100, .survive_stop = true};
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  systemd_.state.result = "timeout";  // The main process may be among them.
  EXPECT_EQ(run("stop", std::chrono::milliseconds(100)).code, OcfExitCode::err_generic);
}

TEST_F(UnitControlTest, StartOfAnOwnedUnitReloadsNothing) {
  run("start");
  systemd_.asked.clear();
  EXPECT_EQ(run("start").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"state", "start", "settled"}));
}

TEST_F(UnitControlTest, StartOfAFailedUnitForgetsTheFailureFirst) {
  systemd_.state.active_state = "failed";
  EXPECT_EQ(run("start").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked[1], "reset");
}

TEST_F(UnitControlTest, AUnitThatDoesNotStayUpIsAFailedStart) {
  systemd_.start_result = "failed";
  systemd_.state_after_start = "failed";
  systemd_.state.result = "exit-code";
  const auto result = run("start");
  EXPECT_EQ(result.code, OcfExitCode::err_generic);
  EXPECT_EQ(result.reason,
            "the systemd start job for a.service finished with \"failed\": a.service is failed "
            "(exit-code)");
}

TEST_F(UnitControlTest, AServiceThatEndedSaysItselfWhy) {
  systemd_.start_result = "failed";
  systemd_.state_after_start = "failed";
  systemd_.state.result = "exit-code";
  systemd_.last_words = "a.conf:5: unknown word";
  EXPECT_EQ(run("start").reason, "a.service: a.conf:5: unknown word");
  const auto seen = run("monitor");
  EXPECT_EQ(seen.code, OcfExitCode::not_running);
  EXPECT_EQ(seen.reason, "a.service: a.conf:5: unknown word");
  systemd_.state.was_up = std::chrono::hours(1);
  EXPECT_EQ(run("monitor").reason, "a.service is failed (exit-code)");
  systemd_.state = {.active_state = "failed", .result = "signal"};
  EXPECT_EQ(run("monitor").reason, "a.service is failed (signal)");
}

TEST_F(UnitControlTest, AMissingUnitIsNotInstalledAndLeavesNothingBehind) {
  systemd_.errors = {fail(Errc::not_found, "Unit a.service not found.")};
  EXPECT_EQ(run("start").code, OcfExitCode::err_installed);
  EXPECT_FALSE(has_drop_in());
}

TEST_F(UnitControlTest, StopGivesTheUnitBack) {
  systemd_.files.drop_ins.push_back(drop_in_file(root_, "a.service"));
  run("start");
  systemd_.asked.clear();
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"stop", "state", "files", "begin reload"}));
  EXPECT_FALSE(has_drop_in());
}

TEST_F(UnitControlTest, AStopOfAFailedUnitLetsSystemdDropIt) {
  run("start");
  systemd_.asked.clear();
  systemd_.state_after_stop = "failed";
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"stop", "state", "reset", "files"}));
}

TEST_F(UnitControlTest, AMonitorAdoptsAUnitThatRan) {
  systemd_.state.active_state = "active";
  EXPECT_EQ(run("monitor").code, OcfExitCode::success);
  EXPECT_TRUE(has_drop_in());
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"settled", "files", "begin reload"}));
  systemd_.asked.clear();
  run("monitor");
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"settled"}));
}

TEST_F(UnitControlTest, NothingIsAdoptedByProbesOrWhereItIsNotManaged) {
  systemd_.state.active_state = "active";
  EXPECT_EQ(run("probe").code, OcfExitCode::success);
  meta_ = {{"is-managed", "false"}};
  EXPECT_EQ(run("monitor").code, OcfExitCode::success);
  EXPECT_FALSE(has_drop_in());
}

TEST_F(UnitControlTest, PacemakersDropInRemainsUntilTheStop) {
  const std::string file = pacemaker_drop_in_file(root_, "a.service");
  std::filesystem::create_directories(drop_in_directory(root_, "a.service"));
  std::ofstream(file) << "[Unit]\nBefore=pacemaker.service\n";
  systemd_.state.active_state = "active";
  run("monitor");
  EXPECT_TRUE(std::filesystem::exists(file));

  std::filesystem::remove(drop_in_file(root_, "a.service"));  // as for a unit without a monitor
  systemd_.asked.clear();
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"stop", "state", "files"}));
  EXPECT_FALSE(std::filesystem::exists(file));
}

TEST_F(UnitControlTest, AProbePreparesTheDropInDirectoryOfAnInstalledUnit) {
  systemd_.state.load_state = "not-found";
  run("probe");
  EXPECT_TRUE(std::filesystem::is_empty(root_));
  systemd_.state.load_state = "loaded";
  EXPECT_EQ(run("probe").code, OcfExitCode::not_running);
  EXPECT_TRUE(std::filesystem::is_empty(drop_in_directory(root_, "a.service")));
}

TEST_F(UnitControlTest, AnUnloadedUnitRequiresNoReload) {
  run("start");
  systemd_.asked.clear();
  systemd_.is_loaded = false;
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
  EXPECT_EQ(systemd_.asked, (std::vector<std::string>{"stop", "state", "files"}));
}

TEST_F(UnitControlTest, StopOfAMissingUnitSucceeds) {
  systemd_.errors = {fail(Errc::not_found, "Unit a.service not loaded.")};
  EXPECT_EQ(run("stop").code, OcfExitCode::success);
}

TEST_F(UnitControlTest, AUnitThatDoesNotGoDownIsAFailedStop) {
  systemd_.state_after_stop = "active";
  EXPECT_EQ(run("stop", std::chrono::milliseconds(100)).code, OcfExitCode::err_generic);
}

TEST_F(UnitControlTest, MonitorTellsWhatIsWrong) {
  const auto stopped = run("monitor");
  EXPECT_EQ(stopped.code, OcfExitCode::not_running);
  EXPECT_EQ(stopped.reason, "a.service is inactive");
  systemd_.state.active_state = "active";
  EXPECT_EQ(run("monitor").code, OcfExitCode::success);
  systemd_.state.active_state = "activating";
  EXPECT_EQ(run("monitor").code, OcfExitCode::err_generic);
  systemd_.state = {.load_state = "not-found", .active_state = "inactive"};
  EXPECT_EQ(run("monitor").reason, "systemd unit a.service not found");
}

TEST_F(UnitControlTest, ALostBusIsAskedAgain) {
  systemd_.state.active_state = "active";
  systemd_.errors = {fail(Errc::unavailable, "connection reset"),
                     fail(Errc::unavailable, "no such name")};
  EXPECT_EQ(run("monitor").code, OcfExitCode::success);
  EXPECT_EQ((std::vector(systemd_.asked.begin(), systemd_.asked.begin() + 3)),
            (std::vector<std::string>(3, "settled")));
}

TEST_F(UnitControlTest, ABusThatStaysAwayIsAnErrorAndNotAStoppedUnit) {
  systemd_.errors.assign(100, fail(Errc::unavailable, "no bus"));
  const auto result = run("monitor", std::chrono::milliseconds(120));
  EXPECT_EQ(result.code, OcfExitCode::err_generic);
  EXPECT_EQ(result.reason, "systemd was unreachable until the action timed out: no bus");
}

}  // namespace

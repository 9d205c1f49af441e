// SPDX-License-Identifier: Apache-2.0
// The processes of an interrupted action are gone before the next action of its resource succeeds.
#include <poll.h>
#include <sys/stat.h>

#include <set>
#include <tuple>

#include "core/executor/host/process_table.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

namespace host = executor::host;

/// How the agent runs its program: "script", or a launcher of tests/plugins/launching.cpp.
class Interruption : public ExecutorTest {
 protected:
  Interruption() { restart_daemon(); }
  ~Interruption() override {
    thaw();
    executor_.reset();
    for (const host::ProcessId& each : known_) {
      host::signal_process(each, SIGKILL);
    }
  }

  void restart_daemon() { start(TEST_PLUGIN_DIR, TEST_SERVICES_ROOT); }

  model::ActionRequest action(const std::string& name, const std::string& resource = "R") {
    model::ActionRequest wanted = request("ocf:test:Launching", resource, name);
    wanted.force_shell = launcher_ == "script";
    wanted.timeout = Duration{60'000};
    return wanted;
  }
  /// The action runs `script`, in the test's directory.
  model::ActionRequest running(const std::string& name, const std::string& script) {
    model::ActionRequest wanted = action(name);
    wanted.parameters["script"] = "cd " + directory_ + " || exit; " + script;
    wanted.parameters[wanted.force_shell ? "during" : "launcher"] =
        wanted.force_shell ? name : launcher_;
    return wanted;
  }
  /// A command that writes its process ID to the file `name`, and never exits.
  static std::string worker(const std::string& name) {
    return "sh -c 'echo $$ >" + name + "; exec sleep 600' </dev/null >/dev/null 2>&1";
  }
  /// The time passes with actions of another resource.
  host::ProcessId await(const std::string& name) {
    while (!host::process_of_pid_file(directory_ + "/" + name)) {
      perform(action("monitor", "other"));
    }
    return *known_.insert(*host::process_of_pid_file(directory_ + "/" + name)).first;
  }
  static bool lives(const host::ProcessId& id) {
    const auto found = host::find_process(id);
    return found && !found->is_zombie;
  }
  int agent_host_pid() const {
    return executor_->host_pid(launcher_ == "script" ? "" : TEST_PLUGIN_DIR "/launching.so");
  }
  host::ProcessId agent_host() {
    return *known_.insert(host::find_process(agent_host_pid()).value().id).first;
  }
  /// The child of the agent host from which the process descends.
  host::ProcessId root_of(const host::ProcessId& process) {
    host::ProcessEntry entry = host::find_process(process).value();
    while (entry.parent != agent_host().pid) {
      entry = host::find_process(entry.parent).value();
    }
    return entry.id;
  }

  /// A process in the freezer of cgroup v1 survives SIGKILL, as one does that waits for a disk.
  bool freeze(const host::ProcessId& process) {
    if (::mkdir(freezer_.c_str(), 0755) != 0) {
      return false;
    }
    std::ofstream(freezer_ + "/cgroup.procs") << process.pid;
    std::ofstream(freezer_ + "/freezer.state") << "FROZEN";
    for (std::string state; state != "FROZEN";) {
      std::ifstream(freezer_ + "/freezer.state") >> state;
    }
    frozen_ = process;
    return true;
  }
  void thaw() {
    if (frozen_) {
      const UniqueFd descriptor = host::open_process(*frozen_);
      host::signal_process(*frozen_, SIGKILL);
      std::ofstream(freezer_ + "/freezer.state") << "THAWED";
      pollfd exit{descriptor.get(), POLLIN, 0};
      ::poll(&exit, 1, descriptor ? -1 : 0);
      ::rmdir(freezer_.c_str());
      frozen_.reset();
    }
  }

  std::string launcher_ = "script";
  std::set<host::ProcessId> known_;
  std::string freezer_ = "/sys/fs/cgroup/freezer/mainstay-test-" + std::to_string(::getpid());
  std::optional<host::ProcessId> frozen_;
};

class InterruptedAction : public Interruption, public testing::WithParamInterface<const char*> {
 protected:
  InterruptedAction() { launcher_ = GetParam(); }

  /// One worker stays in the action's process group, and one leaves it and loses its parent.
  /// system() gives no means to follow the second.
  std::uint64_t begin(const std::string& name, Duration timeout = Duration{60'000}) {
    const std::string detach = launcher_ == "system" ? "" : "setsid ";
    model::ActionRequest wanted =
        running(name, "(" + detach + worker("detached") + " &); " + worker("attached"));
    wanted.timeout = timeout;
    const std::uint64_t id = submit(wanted);
    attached_ = await("attached");
    detached_ = await("detached");
    return id;
  }
  void expect_clean(const std::string& name, int exit_code) {
    EXPECT_EQ(perform(action(name)).exit_code, exit_code);
    EXPECT_FALSE(lives(attached_));
    EXPECT_FALSE(lives(detached_));
  }

  host::ProcessId attached_;
  host::ProcessId detached_;
};

TEST_P(InterruptedAction, EndsAfterTheDaemonHasExited) {
  begin("start");
  restart_daemon();
  expect_clean("monitor", 7);
}

TEST_P(InterruptedAction, EndsAfterTheAgentHostWasKilled) {
  const std::uint64_t id = begin("start");
  const host::ProcessId first = detached_;
  std::filesystem::remove(directory_ + "/attached");
  std::filesystem::remove(directory_ + "/detached");
  const host::ProcessId killed = agent_host();
  host::signal_process(killed, SIGKILL);
  run_until([&] { return agent_host_pid() != killed.pid; });
  attached_ = await("attached");
  detached_ = await("detached");
  EXPECT_FALSE(lives(first)) << "the start was repeated beside its first attempt";
  host::signal_process(agent_host(), SIGKILL);
  EXPECT_NE(outcome_of(id).exit_code, 0);
  expect_clean("stop", 0);
}

/// The first executor does not run again before the stop, so it cleans up nothing.
TEST_P(InterruptedAction, EndsAfterAllProcessesOfMainstayWereKilled) {
  begin("start");
  const host::ProcessId root = root_of(attached_);
  for (const int signal : {SIGSTOP, SIGKILL}) {
    host::signal_process(root, signal);
    host::signal_process(agent_host(), signal);
  }
  boost::asio::io_context reactor;
  os::LinuxSystem other(reactor);
  executor::AgentExecutor next(other.parts(), options_);
  next.run(action("stop"), [&](const model::ActionOutcome& outcome) {
    EXPECT_EQ(outcome.exit_code, 0);
    EXPECT_FALSE(lives(attached_));
    EXPECT_FALSE(lives(detached_));
    reactor.stop();
  });
  reactor.run();
}

TEST_P(InterruptedAction, EndsAfterItsTimeout) {
  EXPECT_NE(outcome_of(begin("start", Duration{3'000})).exit_code, 0);
  expect_clean("stop", 0);
}

TEST_P(InterruptedAction, FailsTheStopWhileAProcessCannotBeKilled) {
  begin("start");
  if (!freeze(detached_)) {
    GTEST_SKIP() << "the freezer of cgroup v1 is not available";
  }
  restart_daemon();
  for (const char* name : {"monitor", "stop"}) {
    model::ActionRequest wanted = action(name);
    wanted.timeout = Duration{2'000};
    const model::ActionOutcome outcome = perform(wanted);
    EXPECT_EQ(outcome.exit_code, 1);
    EXPECT_THAT(outcome.exit_reason, testing::HasSubstr("still running after SIGKILL"));
  }
  thaw();
  expect_clean("stop", 0);
}

TEST_P(InterruptedAction, SparesTheServiceOfACompletedStart) {
  ASSERT_EQ(perform(running("start", "setsid " + worker("service") + " &")).exit_code, 0);
  const host::ProcessId service = await("service");
  begin("start");
  restart_daemon();
  expect_clean("monitor", 7);
  EXPECT_TRUE(lives(service));
}

INSTANTIATE_TEST_SUITE_P(Launchers, InterruptedAction,
                         testing::Values("script", "tools", "shared", "system"),
                         [](const auto& named) { return std::string(named.param); });

TEST_F(Interruption, EndsEveryKindOfActionOfAScript) {
  for (const std::string name : {"stop", "notify", "migrate_to", "monitor"}) {
    model::ActionRequest wanted = running(name, "(setsid " + worker(name) + " &); sleep 600");
    wanted.meta["event-monitoring"] = "false";
    submit(wanted);
    const host::ProcessId process = await(name);
    restart_daemon();
    EXPECT_EQ(perform(action("stop")).exit_code, 0);
    EXPECT_FALSE(lives(process)) << name;
  }
}

TEST_F(Interruption, EndsAScriptWhoseSubreaperWasKilled) {
  const std::uint64_t id =
      submit(running("start", "(setsid " + worker("detached") + " &); " + worker("attached")));
  const host::ProcessId attached = await("attached");
  const host::ProcessId detached = await("detached");
  host::signal_process(root_of(attached), SIGKILL);
  EXPECT_EQ(outcome_of(id).exit_code, 1);
  EXPECT_EQ(perform(action("stop")).exit_code, 0);
  EXPECT_FALSE(lives(attached));
  EXPECT_FALSE(lives(detached));
}

/// pam_limits does this to the command of `su`.
TEST_F(Interruption, EndsAProcessWhoseLimitsWereReset) {
  submit(
      running("start", "(prlimit --locks=unlimited setsid " + worker("reset") + " &); sleep 600"));
  const host::ProcessId process = await("reset");
  restart_daemon();
  EXPECT_EQ(perform(action("stop")).exit_code, 0);
  EXPECT_FALSE(lives(process));
}

TEST_F(Interruption, FailsTheStopWhileThePreviousAgentHostCannotBeKilled) {
  launcher_ = "tools";
  model::ActionRequest wanted = running("start", worker("attached"));
  wanted.timeout = Duration{3'000};
  const std::uint64_t id = submit(wanted);
  await("attached");
  if (!freeze(agent_host())) {
    GTEST_SKIP() << "the freezer of cgroup v1 is not available";
  }
  run_for_at_most(Duration{30'000}, [&] { return outcomes_.contains(id); });
  ASSERT_TRUE(outcomes_.contains(id));
  EXPECT_EQ(outcome_of(id).status, model::OperationStatus::timed_out);
  wanted = action("stop");
  wanted.timeout = Duration{2'000};
  EXPECT_EQ(perform(wanted).exit_code, 1);
  thaw();
  EXPECT_EQ(perform(action("stop")).exit_code, 0);
}

TEST_F(Interruption, AProbeReportsAFailedStopThatWasAbandonedBeforeItBegan) {
  model::ActionRequest start = running("stop", "test -e repaired");
  start.action = "start";  // The stop uses the parameters of the start.
  ASSERT_EQ(perform(start).exit_code, 0);
  executor_->take_turn(1, "R", [] {});
  const std::uint64_t stop = submit(action("stop"));
  executor_->abandon();
  executor_->end_turn(1);
  ASSERT_NE(outcome_of(stop).exit_code, 0);
  EXPECT_THAT(perform(action("monitor")).exit_reason,
              testing::HasSubstr("stop action has not succeeded"));
  std::ofstream(directory_ + "/repaired") << "";
  EXPECT_EQ(perform(action("stop")).exit_code, 0);
  EXPECT_EQ(perform(action("monitor")).exit_code, 7);
}

TEST_F(Interruption, RefusesAStartButNoStopIfTheActionCannotBeRecorded) {
  std::ofstream(directory_ + "/actions") << "a file in place of the directory";
  EXPECT_THAT(perform(action("start")).exit_reason, testing::HasSubstr("cannot write"));
  EXPECT_EQ(perform(action("stop")).exit_code, 0);
}

}  // namespace
}  // namespace mainstay

// SPDX-License-Identifier: Apache-2.0
// The processes that an unmodified script starts: real agent hosts, processes and cgroups.
#include <poll.h>
#include <sys/stat.h>

#include <cstdlib>
#include <set>
#include <thread>

#include "core/agent/mainstay_agent_process.h"
#include "core/executor/host/leftovers.h"
#include "core/executor/host/process_table.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

namespace host = executor::host;

class ScriptServices : public ExecutorTest {
 protected:
  ScriptServices() {
    for (const std::string root : {"/sys/fs/cgroup", "/sys/fs/cgroup/unified"}) {
      const std::string path = root + "/mainstay-services-" + std::to_string(::getpid());
      if (cgroup.empty() && std::filesystem::exists(root + "/cgroup.procs") &&
          ::mkdir(path.c_str(), 0755) == 0) {
        cgroup = path;
      }
    }
    restart_daemon();
  }
  ~ScriptServices() override {
    executor_.reset();
    for (const host::ProcessEntry& member : host::members_of(cgroup + "/resource-S")) {
      known_.insert(member.id);
    }
    for (const host::ProcessId& each : known_) {
      kill(each);
    }
    ::rmdir((cgroup + "/resource-S").c_str());
    ::rmdir(cgroup.c_str());
  }

  void restart_daemon() {
    start(directory_, TEST_SERVICES_ROOT);
    executor_->on_change([this](const std::string&) { ++hints_; });
  }
  model::ActionOutcome act(const std::string& action, Duration interval = Duration{0}) {
    model::ActionRequest wanted = request("ocf:test:Server", "S", action);
    wanted.parameters = parameters_;
    wanted.meta = meta_;
    wanted.interval = interval;
    return perform(wanted);
  }
  model::ActionOutcome monitor() { return act("monitor", Duration{30'000}); }
  void start_and_monitor() {
    ASSERT_EQ(act("start").exit_code, 0);
    process("master");
    process("worker");
    ASSERT_EQ(monitor().exit_code, 0);
  }
  host::ProcessId process(const std::string& name) {
    const auto found = host::process_of_pid_file(directory_ + "/S." + name);
    EXPECT_TRUE(found) << name;
    return *known_.insert(found.value_or(host::ProcessId{})).first;
  }
  static bool lives(const host::ProcessId& id) {
    const auto found = host::find_process(id);
    return found && !found->is_zombie;
  }
  static void kill(const host::ProcessId& id) {
    if (const UniqueFd descriptor = host::open_process(id)) {
      host::signal_process(id, SIGKILL);
      pollfd exit{descriptor.get(), POLLIN, 0};
      ::poll(&exit, 1, -1);
    }
  }
  void kill_and_await_hint(const host::ProcessId& id) {
    hints_ = 0;
    kill(id);
    run_until([this] { return hints_ > 0; });
  }

  model::Values parameters_;
  model::Values meta_;
  int hints_ = 0;
  std::set<host::ProcessId> known_;
};

class Leftovers : public ScriptServices {
 protected:
  void SetUp() override {
    if (cgroup.empty()) {
      GTEST_SKIP() << "cannot create a cgroup";
    }
  }
};

TEST_F(ScriptServices, ReportsTheExitOfADaemon) {
  start_and_monitor();
  EXPECT_TRUE(monitor().watched);
  kill_and_await_hint(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
}

TEST_F(ScriptServices, WatchesAgainAfterARestartOfTheDaemon) {
  start_and_monitor();
  restart_daemon();
  EXPECT_EQ(act("monitor").exit_code, 0);
  EXPECT_TRUE(monitor().watched);
  kill_and_await_hint(process("master"));
}

TEST_F(ScriptServices, TheMetaAttributeTurnsEverythingOff) {
  meta_["event-monitoring"] = "False";
  start_and_monitor();
  EXPECT_FALSE(monitor().watched);
  kill(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_TRUE(lives(process("worker")));
}

TEST_F(ScriptServices, WatchesThePidFileOfAServiceThatItDidNotStartButSignalsNothing) {
  meta_["event-monitoring"] = "false";
  parameters_["pidfile"] = directory_ + "/S.master";
  start_and_monitor();
  if (host::find_process(process("master"))->parent != 1) {
    GTEST_SKIP() << "the test runs below a subreaper";
  }
  meta_.clear();
  EXPECT_EQ(act("monitor").exit_code, 0);
  EXPECT_TRUE(monitor().watched);
  kill_and_await_hint(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_TRUE(lives(process("worker")));
}

TEST_F(ScriptServices, WatchesTheSuccessorOfAReloadedDaemon) {
  start_and_monitor();
  const host::ProcessId old_master = process("master");
  const host::ProcessId old_worker = process("worker");
  const std::string reload = "sleep 600 >/dev/null 2>&1 & echo $! >" + directory_ + "/S.master";
  ASSERT_EQ(std::system(reload.c_str()), 0);  // NOLINT(cert-env33-c,concurrency-mt-unsafe)
  const host::ProcessId successor = process("master");
  if (host::find_process(successor).value_or(host::ProcessEntry{}).parent != 1) {
    GTEST_SKIP() << "the test runs below a subreaper";
  }
  while (lives(successor) && host::name_of(successor.pid) != "sleep") {
    std::this_thread::yield();
  }
  kill(old_worker);
  kill_and_await_hint(old_master);
  for (hints_ = 1; hints_ > 0;) {  // A zombie causes further monitors.
    hints_ = 0;
    const model::ActionOutcome outcome = monitor();
    EXPECT_TRUE(outcome.exit_code == 0 && outcome.watched);
  }
  kill_and_await_hint(successor);
}

TEST_F(ScriptServices, DoesNotWatchThePidFileOfASupervisedProcess) {
  meta_["event-monitoring"] = "false";
  parameters_["pidfile"] = directory_ + "/S.worker";
  start_and_monitor();
  meta_.clear();
  EXPECT_EQ(act("monitor").exit_code, 0);
  EXPECT_FALSE(monitor().watched);
}

TEST_F(ScriptServices, ReportsTheSignalThatTerminatedTheScript) {
  parameters_["signal"] = "TERM";
  EXPECT_EQ(act("start").exit_reason, "the agent was terminated by signal 15");
  EXPECT_FALSE(host::process_of_pid_file(directory_ + "/S.master"));
  EXPECT_FALSE(host::process_of_pid_file(directory_ + "/S.worker"));
}

TEST_F(ScriptServices, LeavesTimeForAStartAfterAnOrderlyExit) {
  parameters_["pid"] = directory_ + "/S.master";
  start_and_monitor();
  restart_daemon();  // The start is not recent for the new agent host.
  ASSERT_EQ(monitor().exit_code, 0);
  const host::ProcessId master = process("master");
  std::filesystem::remove(directory_ + "/S.master");
  kill(master);
  EXPECT_EQ(act("validate-all").exit_code, 3);  // A hint without a pause would precede this result.
  EXPECT_EQ(hints_, 0);
  run_until([this] { return hints_ > 0; });
}

TEST_F(Leftovers, AreTerminatedAfterAFailureButASharedDaemonIsNot) {
  parameters_["others"] = "shared";
  start_and_monitor();
  const host::ProcessId worker = process("worker");
  kill_and_await_hint(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_TRUE(lives(worker))
      << "a monitor, which also runs for unmanaged resources, signals nothing";
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_FALSE(lives(worker));
  const host::ProcessId shared = process("shared");

  parameters_.clear();
  start_and_monitor();
  kill_and_await_hint(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_TRUE(lives(shared));
}

TEST_F(Leftovers, AreKilledIfTheyIgnoreSigterm) {
  parameters_["stubborn"] = "1";
  start_and_monitor();
  const host::ProcessId worker = process("worker");
  kill_and_await_hint(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_FALSE(lives(worker));
}

TEST_F(Leftovers, AreTerminatedBeforeTheStartIfOnlyAProbeSawTheFailure) {
  start_and_monitor();
  const host::ProcessId worker = process("worker");
  executor_.reset();
  kill(process("master"));
  restart_daemon();
  EXPECT_EQ(act("monitor").exit_code, 7);
  start_and_monitor();
  EXPECT_FALSE(lives(worker));
}

TEST_F(Leftovers, TheExitOfAHelperIsNoFailure) {
  parameters_["others"] = "helper";
  start_and_monitor();
  kill_and_await_hint(process("helper"));
  EXPECT_EQ(monitor().exit_code, 0);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_TRUE(lives(process("worker"))) << "an ordinary stop signals nothing";
}

TEST_F(Leftovers, NothingIsSignalledIfThereAreTooManyRoots) {
  std::string names;
  for (int i = 0; i < 200; ++i) {
    names += " other" + std::to_string(i);
  }
  parameters_["others"] = names;
  start_and_monitor();
  kill(process("master"));
  EXPECT_EQ(monitor().exit_code, 7);
  EXPECT_EQ(act("stop").exit_code, 0);
  EXPECT_EQ(host::members_of(cgroup + "/resource-S").size(), 201U);
}

TEST(ServiceRecord, SparesRootsTheirDescendantsAndOlderProcesses) {
  const host::ProcessId dead{10, 100};
  const host::ServiceRecord record{.roots = {{dead}, {{20, 101}}, {{50, 7}}}};
  const std::vector<host::ProcessEntry> members = {
      {{11, 102}, 1}, {{12, 103}, 11},                   // a worker and its child
      {{20, 101}, 1}, {{21, 105}, 20}, {{22, 106}, 21},  // a living root and its descendants
      {{30, 99}, 1},  {{31, 107}, 30},                   // an older process and its child
      {{50, 108}, 1},                                    // has the process ID of a former root
  };
  EXPECT_THAT(host::leftovers_among(members, record, dead),
              testing::ElementsAre(members[0].id, members[1].id, members[7].id));
}

TEST(ServiceRecord, ReadsFormatVersion1) {
  const host::ServiceRecord record{
      .roots = {{{7, 8}, false}}, .cgroups = {"/c"}, .pid_files = {"/p"}, .has_failed = true};
  EXPECT_EQ(*host::parse_record(R"({"version":1,"roots":[{"pid":7,"started":8,"own":false}],
      "cgroups":["/c"],"pid_files":["/p"],"incomplete":false,"failed":true})"),
            record);
  EXPECT_EQ(*host::parse_record(host::record_text(record)), record);
  EXPECT_FALSE(host::parse_record("{}"));
}

TEST(ProcessTable, ParsesAProgramNameWithParentheses) {
  const auto entry =
      agent::detail::parse_status("42 (a) Z (b) S 7 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 900 0");
  ASSERT_TRUE(entry);
  EXPECT_EQ(entry->process, (agent::Process{42, 900}));
  EXPECT_EQ(entry->parent, 7);
  EXPECT_FALSE(entry->is_zombie);
}

}  // namespace
}  // namespace mainstay

// SPDX-License-Identifier: Apache-2.0
// The systemd and apache plugins on a real systemd, as the agent host would load them.
// Runs inside a booted host, as root; skips aloud (exit 77) elsewhere. Units of the test live in
// /run only.
#include <dlfcn.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <thread>

#include "core/agent/agent_call.h"

namespace {

using mainstay::agent::ActionResult;
using mainstay::agent::AgentCall;
using mainstay::agent::OcfExitCode;
using mainstay::agent::PluginInstance;

constexpr int kSkipped = 77;
const std::string kUnits = "/run/systemd/system/";

int shell(const std::string& command) {
  return std::system(
      command.c_str());  // NOLINT(cert-env33-c,concurrency-mt-unsafe): a test in a host of its own
}

std::string output_of(const std::string& command) {
  std::string text;
  FILE* pipe = ::popen(command.c_str(), "r");  // NOLINT(cert-env33-c)
  std::array<char, 512> block{};
  while (const std::size_t size = std::fread(block.data(), 1, block.size(), pipe)) {
    text.append(block.data(), size);
  }
  ::pclose(pipe);
  return text;
}

const mainstay::agent::abi::Plugin& plugin(const std::string& name) {
  // Beside the test program, or where the build puts it.
  const auto here = std::filesystem::read_symlink("/proc/self/exe").parent_path();
  for (const auto& file :
       {here / (name + ".so"), here / "../lib/mainstay/agents" / (name + ".so")}) {
    if (void* library = ::dlopen(file.c_str(), RTLD_NOW)) {
      if (const void* table = ::dlsym(library, "mainstay_agent_plugin")) {
        return *static_cast<const mainstay::agent::abi::Plugin*>(table);
      }
    }
  }
  std::fprintf(stderr, "cannot load %s.so: %s\n", name.c_str(), ::dlerror());
  std::abort();
}

class Resource {
 public:
  Resource(const std::string& plugin_name, std::string type)
      : type_(std::move(type)), instance_(plugin(plugin_name)) {}

  ActionResult run(const std::string& action,
                   std::chrono::milliseconds timeout = std::chrono::seconds(60),
                   std::map<std::string, std::string> parameters = {}) {
    AgentCall call;
    call.action = action == "probe" ? "monitor" : action;
    call.type = type_;
    call.resource = "R";
    call.parameters = std::move(parameters);
    call.timeout = timeout;
    call.deadline = std::chrono::steady_clock::now() + timeout;
    call.interval = std::chrono::seconds(action == "monitor" ? 10 : 0);
    return instance_.run(call, [](auto, const std::string& text) { std::puts(text.c_str()); });
  }

 private:
  std::string type_;
  PluginInstance instance_;
};

#define EXPECT_CODE(result, expected)                               \
  do {                                                              \
    const auto answer = (result);                                   \
    EXPECT_EQ(answer.code, OcfExitCode::expected) << answer.reason; \
  } while (false)

class SystemdUnits : public ::testing::Test {
 protected:
  void SetUp() override {
    write("mainstay-test.service",
          "[Service]\nExecStart=/bin/sleep infinity\nRestart=always\nRestartSec=0\n");
    write("mainstay-test@.service", "[Service]\nExecStart=/bin/sleep infinity\n");
    write("mainstay-test-broken.service", "[Service]\nExecStart=/bin/false\nType=oneshot\n");
    write("mainstay-test-stuck.service",
          "[Service]\nType=notify\nTimeoutStartSec=infinity\nExecStart=/bin/sleep infinity\n");
    ASSERT_EQ(shell("systemctl daemon-reload"), 0);
  }
  void TearDown() override {
    shell("systemctl stop 'mainstay-test*' 2>/dev/null");
    shell("rm -rf " + kUnits + "mainstay-test*; systemctl daemon-reload");
  }
  static void write(const std::string& unit, const std::string& text) {
    std::ofstream(kUnits + unit) << text;
  }
};

TEST_F(SystemdUnits, StopsTheUnitThatAnAliasNamedAtTheStart) {
  write("mainstay-test-next.service", "[Service]\nExecStart=/bin/sleep infinity\n");
  std::filesystem::create_directories("/run/resource-agents");
  const auto point_alias_at = [](const std::string& name) {
    return shell("ln -sf " + name + " " + kUnits +
                 "mainstay-test-alias.service && systemctl daemon-reload");
  };
  ASSERT_EQ(point_alias_at("mainstay-test.service"), 0);
  Resource unit("systemd", "mainstay-test-alias");
  EXPECT_CODE(unit.run("start"), success);
  ASSERT_EQ(point_alias_at("mainstay-test-next.service"), 0);
  EXPECT_NE(unit.run("probe").code, OcfExitCode::not_running);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_EQ(output_of("systemctl is-active mainstay-test mainstay-test-next"),
            "inactive\ninactive\n");
}

TEST_F(SystemdUnits, LivesUnderTheCluster) {
  Resource unit("systemd", "mainstay-test");
  EXPECT_CODE(unit.run("probe"), not_running);
  EXPECT_CODE(unit.run("start"), success);
  EXPECT_CODE(unit.run("start"), success);
  EXPECT_CODE(unit.run("monitor"), success);
  const std::string shown =
      output_of("systemctl show mainstay-test -p Restart -p Before -p ActiveState");
  EXPECT_NE(shown.find("Restart=no"), std::string::npos) << shown;
  EXPECT_NE(shown.find("mainstay-resources.target"), std::string::npos) << shown;
  EXPECT_NE(shown.find("ActiveState=active"), std::string::npos) << shown;
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_CODE(unit.run("monitor"), not_running);
  EXPECT_TRUE(std::filesystem::is_empty(kUnits + "mainstay-test.service.d"));
  EXPECT_NE(output_of("systemctl show mainstay-test -p Restart").find("Restart=always"),
            std::string::npos);
}

TEST_F(SystemdUnits, IsNotRestartedBehindTheClustersBack) {
  Resource unit("systemd", "mainstay-test.service");
  for (int round = 0; round < 8; ++round) {  // more often than systemd's own start limit allows
    ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
    ASSERT_EQ(shell("systemctl kill -s KILL mainstay-test"), 0);
    ASSERT_EQ(shell("timeout 10 sh -c 'while systemctl -q is-active mainstay-test; do :; done'"),
              0);
    const auto seen = unit.run("monitor");
    EXPECT_EQ(seen.code, OcfExitCode::not_running);
    EXPECT_EQ(seen.reason, "mainstay-test.service is failed (signal)");
  }
}

TEST_F(SystemdUnits, CountsTemplatesAndRefusesThemWithoutAnInstance) {
  Resource unit("systemd", "mainstay-test@one");
  EXPECT_CODE(unit.run("start"), success);
  EXPECT_CODE(unit.run("monitor"), success);
  EXPECT_CODE(unit.run("stop"), success);
  Resource none("systemd", "mainstay-test@");
  EXPECT_CODE(none.run("start"), err_configured);
  EXPECT_CODE(none.run("probe"), not_running);
  EXPECT_CODE(none.run("stop"), success);
}

/// Kills the service and waits until systemd has made up its mind about it.
void kill_service(const std::string& unit) {
  ASSERT_EQ(shell("systemctl kill -s KILL " + unit), 0);
  ASSERT_EQ(shell("timeout 10 sh -c 'while systemctl -q is-active " + unit + "; do :; done'"), 0);
}

TEST_F(SystemdUnits, WinAgainstWhatAnAdministratorWroteForSystemd) {
  const std::string folder = kUnits + "mainstay-test.service.d";
  std::filesystem::create_directories(folder);
  std::ofstream(folder + "/override.conf") << "[Unit]\nStopWhenUnneeded=yes\n[Service]\nRestart="
                                              "always\nRestartForceExitStatus=SIGKILL\n";
  ASSERT_EQ(shell("systemctl daemon-reload"), 0);
  Resource unit("systemd", "mainstay-test");
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  EXPECT_CODE(unit.run("monitor"), success);
  kill_service("mainstay-test");
  EXPECT_CODE(unit.run("monitor"), not_running);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_NE(output_of("systemctl show mainstay-test -p Restart").find("always"), std::string::npos);
}

TEST_F(SystemdUnits, AreAdoptedByAMonitorThatFindsThemRunning) {
  Resource unit("systemd", "mainstay-test");
  ASSERT_EQ(shell("systemctl start mainstay-test"), 0);
  EXPECT_CODE(unit.run("probe"), success);
  EXPECT_CODE(unit.run("monitor"), success);
  kill_service("mainstay-test");
  EXPECT_CODE(unit.run("monitor"), not_running);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_TRUE(std::filesystem::is_empty(kUnits + "mainstay-test.service.d"));
}

TEST_F(SystemdUnits, AreNotStoppedWhileAnAdministratorRestartsThem) {
  write("mainstay-test-slow.service",
        "[Service]\nExecStartPre=/bin/sleep 0.3\nExecStart=/bin/sleep infinity\n"
        "ExecStopPost=/bin/sleep 0.3\n");
  Resource unit("systemd", "mainstay-test-slow");
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  std::atomic<bool> done = false;
  std::thread administrator([&] {
    shell("for round in 1 2 3; do systemctl restart mainstay-test-slow; done");
    done = true;
  });
  while (!done) {
    const auto seen = unit.run("monitor");
    EXPECT_EQ(seen.code, OcfExitCode::success) << seen.reason;
  }
  administrator.join();
}

TEST_F(SystemdUnits, AreOrderedAgainstTheDaemonsStopAlone) {
  const std::string log = kUnits + "mainstay-test.log";
  write("mainstayd.service",
        "[Unit]\nWants=mainstay-resources.target\n[Service]\nExecStart=/bin/sleep infinity\n"
        "ExecStop=/bin/sleep 0.5\nExecStopPost=/bin/sh -c 'echo daemon >> " +
            log + "'\n");
  write("mainstay-test-last.service",
        "[Service]\nExecStart=/bin/sleep infinity\n"
        "ExecStop=/bin/sh -c 'echo unit >> " +
            log + "'\n");
  ASSERT_EQ(shell("systemctl daemon-reload; systemctl start mainstayd"), 0);
  Resource stuck("systemd", "mainstay-test-stuck");
  EXPECT_CODE(stuck.run("start", std::chrono::seconds(1)), err_generic);
  EXPECT_EQ(shell("timeout 10 systemctl restart mainstayd"), 0) << "waits for a unit that starts";
  Resource last("systemd", "mainstay-test-last");
  EXPECT_CODE(last.run("start"), success);
  std::filesystem::remove(log);
  // What a shutdown of the host does.
  shell("systemctl stop mainstayd mainstay-resources.target mainstay-test-last");
  EXPECT_EQ(output_of("cat " + log), "daemon\nunit\n");
  shell("rm " + kUnits + "mainstayd.service");
}

/// A service that takes a moment to stop.
std::string slow_service(const std::string& unit_section) {
  return "[Unit]\n" + unit_section +
         "\n[Service]\nExecStart=/bin/sleep infinity\nExecStop=/bin/sleep 0.5\n";
}

TEST_F(SystemdUnits, AreStoppedOnlyWhenTheirMembersAre) {
  write("mainstay-test-all.target",
        "[Unit]\nWants=mainstay-test-a.service mainstay-test-c.service mainstay-test-d.service\n");
  write("mainstay-test-a.service",
        slow_service("PartOf=mainstay-test-all.target\nWants=mainstay-test-b.service"));
  write("mainstay-test-b.service",
        slow_service("PartOf=mainstay-test-a.service\nBefore=mainstay-test-a.service"));
  write("mainstay-test-c.service", slow_service("BindsTo=mainstay-test-all.target"));
  write("mainstay-test-d.service",
        slow_service("StopWhenUnneeded=yes\nBefore=mainstay-test-b.service"));
  Resource unit("systemd", "mainstay-test-all.target");
  const std::string states =
      "systemctl is-active mainstay-test-a "
      "mainstay-test-b mainstay-test-c mainstay-test-d | sort -u";
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_EQ(output_of(states), "inactive\n");

  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  ASSERT_EQ(shell("systemctl stop --no-block mainstay-test-all.target"), 0);
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_EQ(output_of(states), "inactive\n") << "after a stop by hand";
}

TEST_F(SystemdUnits, FailWithAMemberThatHadWorked) {
  write("mainstay-test-all.service",
        "[Unit]\nWants=mainstay-test-a.service mainstay-test-b.service\n"
        "After=mainstay-test-a.service mainstay-test-b.service\n"
        "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n");
  const std::string member = "[Unit]\nPartOf=mainstay-test-all.service\n[Service]\n";
  write("mainstay-test-a.service", member + "ExecStart=/bin/sleep infinity\n");
  write("mainstay-test-b.service", member + "Type=oneshot\nExecStart=/bin/false\n");
  Resource unit("systemd", "mainstay-test-all");
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  EXPECT_CODE(unit.run("monitor"), success);
  kill_service("mainstay-test-a");
  EXPECT_EQ(
      unit.run("monitor").reason,
      "mainstay-test-a.service is failed (signal), and is a part of mainstay-test-all.service");
  EXPECT_CODE(unit.run("stop"), success);
}

TEST_F(SystemdUnits, AreStoppedAgainIfAnotherClientCancelsTheJob) {
  write("mainstay-test-slow.service", slow_service(""));
  Resource unit("systemd", "mainstay-test-slow");
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  std::thread administrator([] {
    EXPECT_EQ(shell("while systemctl -q is-active mainstay-test-slow; do :; done; "
                    "systemctl start mainstay-test-slow"),
              0);
  });
  EXPECT_CODE(unit.run("stop"), success);
  administrator.join();
  EXPECT_EQ(output_of("systemctl is-active mainstay-test-slow"), "inactive\n");
}

TEST_F(SystemdUnits, StayStoppedAlthoughAClientConnectsToTheirSocket) {
  const std::string path = kUnits + "mainstay-test.sock";
  write("mainstay-test-app.socket", "[Socket]\nListenStream=" + path + "\n");
  write("mainstay-test-app.service", "[Service]\nExecStart=/bin/sleep infinity\n");
  // The service never accepts, so the connection starts it again after each stop.
  const std::string connect = "curl -s -m 0.1 --unix-socket " + path + " http://localhost/";
  const std::string states = "systemctl is-active mainstay-test-app.socket mainstay-test-app";
  Resource socket("systemd", "mainstay-test-app.socket");
  Resource service("systemd", "mainstay-test-app");
  for (const bool is_resource : {false, true}) {
    ASSERT_TRUE(is_resource ? socket.run("start").code == OcfExitCode::success
                            : shell("systemctl start mainstay-test-app.socket") == 0);
    ASSERT_EQ(service.run("start").code, OcfExitCode::success);
    shell(connect);
    EXPECT_CODE(service.run("stop", std::chrono::seconds(10)), success);
    EXPECT_EQ(output_of(states), "inactive\ninactive\n");
    EXPECT_CODE(service.run("start"), success);
    EXPECT_EQ(output_of(states), "active\nactive\n");
  }
  EXPECT_CODE(service.run("stop"), success);
  ASSERT_EQ(socket.run("start").code, OcfExitCode::success);
  shell(connect);
  EXPECT_CODE(socket.run("stop"), success);
  EXPECT_EQ(output_of(states), "inactive\ninactive\n");
}

TEST_F(SystemdUnits, AreStoppedInAnyOrderWhileTheirJobsWaitForTheDaemon) {
  write("mainstayd.service",
        "[Unit]\nWants=mainstay-resources.target\n[Service]\nExecStart=/bin/sleep infinity\n"
        "ExecStop=/bin/sh -c 'while systemctl -q is-active mainstay-test-b; do sleep 0.1; done'\n");
  write("mainstay-test-a.service", slow_service(""));
  write("mainstay-test-b.service", slow_service("After=mainstay-test-a.service"));
  ASSERT_EQ(shell("systemctl daemon-reload; systemctl start mainstayd"), 0);
  Resource first("systemd", "mainstay-test-a");
  Resource second("systemd", "mainstay-test-b");
  ASSERT_EQ(first.run("start").code, OcfExitCode::success);
  ASSERT_EQ(second.run("start").code, OcfExitCode::success);
  ASSERT_EQ(shell("systemctl stop --no-block mainstayd mainstay-resources.target mainstay-test-a "
                  "mainstay-test-b"),
            0);
  EXPECT_CODE(first.run("stop", std::chrono::seconds(10)), success);
  EXPECT_EQ(output_of("systemctl is-active mainstay-test-b"), "active\n");
  EXPECT_CODE(second.run("stop", std::chrono::seconds(10)), success);
  shell("systemctl stop mainstayd; rm " + kUnits + "mainstayd.service");
}

TEST_F(SystemdUnits, SaysWhyAStartFailed) {
  Resource unit("systemd", "mainstay-test-broken");
  const auto started = unit.run("start");
  EXPECT_EQ(started.code, OcfExitCode::err_generic);
  EXPECT_NE(started.reason.find("failed (exit-code)"), std::string::npos) << started.reason;
  EXPECT_CODE(unit.run("stop"), success);
  write("mainstay-test-speaks.service",
        "[Service]\nType=oneshot\n"
        "ExecStart=/bin/sh -c 'echo test.conf:5: unknown word; echo password=x; exit 1'\n");
  EXPECT_EQ(Resource("systemd", "mainstay-test-speaks").run("start").reason,
            "mainstay-test-speaks.service: test.conf:5: unknown word");
}

TEST_F(SystemdUnits, DoesNotExist) {
  Resource unit("systemd", "mainstay-test-none");
  EXPECT_CODE(unit.run("probe"), not_running);
  EXPECT_CODE(unit.run("start"), err_installed);
  EXPECT_CODE(unit.run("stop"), success);
}

TEST_F(SystemdUnits, AStuckUnitIsAnErrorAtTheDeadlineAndNotAStoppedOne) {
  Resource unit("systemd", "mainstay-test-stuck");
  const auto started = unit.run("start", std::chrono::seconds(2));
  EXPECT_EQ(started.code, OcfExitCode::err_generic);
  EXPECT_NE(started.reason.find("job did not complete"), std::string::npos) << started.reason;
  const auto seen = unit.run("monitor", std::chrono::seconds(1));
  EXPECT_EQ(seen.code, OcfExitCode::err_generic);
  EXPECT_NE(seen.reason.find("activating"), std::string::npos) << seen.reason;
  EXPECT_CODE(unit.run("stop"), success);
  EXPECT_CODE(unit.run("monitor"), not_running);
}

TEST_F(SystemdUnits, AReexecutingSystemdIsAskedAgain) {
  Resource unit("systemd", "mainstay-test");
  ASSERT_EQ(unit.run("start").code, OcfExitCode::success);
  std::atomic<bool> done = false;
  std::thread disturber([&] {
    for (int round = 0; round < 3; ++round) {
      shell("systemctl daemon-reexec");
    }
    done = true;
  });
  while (!done) {
    const auto seen = unit.run("monitor");
    EXPECT_EQ(seen.code, OcfExitCode::success) << seen.reason;
  }
  disturber.join();
  EXPECT_CODE(unit.run("stop"), success);
}

TEST_F(SystemdUnits, ManyAtOnce) {
  std::vector<std::thread> threads;
  std::atomic<int> failures = 0;
  for (int number = 0; number < 8; ++number) {
    threads.emplace_back([&failures, number] {
      Resource unit("systemd", "mainstay-test@" + std::to_string(number));
      for (const char* action : {"start", "monitor", "stop"}) {
        if (const auto result = unit.run(action); result.code != OcfExitCode::success) {
          std::fprintf(stderr, "%s %d: %s\n", action, number, result.reason.c_str());
          ++failures;
        }
      }
    });
  }
  for (auto& thread : threads) {
    thread.join();
  }
  EXPECT_EQ(failures, 0);
}

/// Hears what a plugin tells of its watches, and waits for its descriptors.
class Watching {
 public:
  mainstay::agent::abi::WatchInput input(void* watch) {
    mainstay::agent::abi::WatchInput input{};
    input.size = sizeof input;
    input.watch = watch;
    input.changed = [](void* one) { ++*static_cast<int*>(one); };
    input.lost = [](void*, const char* why) { ADD_FAILURE() << why; };
    input.loop = this;
    input.add_descriptor = [](void* loop, int descriptor, void (*ready)(void*), void* context) {
      auto& self = *static_cast<Watching*>(loop);
      self.descriptors_.push_back({descriptor, POLLIN, 0});
      self.handlers_.emplace_back([ready, context] { ready(context); });
      return loop;
    };
    input.remove_descriptor = [](void*, void*) {};
    return input;
  }
  bool wait_for(const int& change) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(10);
    while (change == 0 && std::chrono::steady_clock::now() < until) {
      ::poll(descriptors_.data(), descriptors_.size(), 100);
      for (const auto& handle : handlers_) {
        handle();
      }
    }
    return change != 0;
  }

 private:
  std::vector<pollfd> descriptors_;
  std::vector<std::function<void()>> handlers_;
};

TEST_F(SystemdUnits, AreWatchedHoweverManyTheyAre) {
  constexpr int kMany = 1000;  // the bus allows a connection 512 rules
  Watching watching;
  PluginInstance agent(plugin("systemd"));
  std::vector<int> changes(kMany);
  std::vector<void*> watches;
  AgentCall call;
  call.action = "monitor";
  call.interval = std::chrono::seconds(10);
  const auto quiet = [](auto, const std::string&) {};
  for (int number = 0; number < kMany; ++number) {
    call.type = "mainstay-test@" + std::to_string(number);
    const auto watched =
        agent.watch(call, quiet, watching.input(&changes[static_cast<std::size_t>(number)]));
    ASSERT_NE(watched.watch, nullptr) << number << ": " << watched.result.reason;
    watches.push_back(watched.watch);
  }
  for (const int number : {0, kMany - 1}) {
    const std::string unit = "mainstay-test@" + std::to_string(number);
    ASSERT_EQ(shell("systemctl start " + unit), 0);
    ASSERT_EQ(shell("systemctl kill -s KILL " + unit), 0);
    EXPECT_TRUE(watching.wait_for(changes[static_cast<std::size_t>(number)]))
        << "the end of " << unit;
  }
  EXPECT_EQ(changes[1], 0);
  ASSERT_EQ(shell("systemctl start mainstay-test@2; systemctl stop mainstay-test@2"), 0);
  ASSERT_EQ(shell("systemctl start mainstay-test@3; systemctl kill -s KILL mainstay-test@3"), 0);
  EXPECT_TRUE(watching.wait_for(changes[3]));
  EXPECT_EQ(changes[2], 0) << "a start may follow a stop by hand";
  EXPECT_TRUE(watching.wait_for(changes[2]));
  for (void* watch : watches) {
    agent.unwatch(watch);
  }
}

TEST_F(SystemdUnits, HaveTheirPauseAfterAStopByHandAlsoIfAMonitorIsDue) {
  Resource unit("systemd", "mainstay-test");
  EXPECT_CODE(unit.run("start"), success);
  Watching watching;
  PluginInstance agent(plugin("systemd"));
  AgentCall call;
  call.type = "mainstay-test";
  int changes = 0;
  const auto watched = agent.watch(
      call, [](auto, const std::string&) {}, watching.input(&changes));
  ASSERT_NE(watched.watch, nullptr) << watched.result.reason;
  auto reported = std::async(std::launch::async, [&] { return watching.wait_for(changes); });

  EXPECT_EQ(shell("systemctl stop mainstay-test"), 0);
  auto monitor = std::async(std::launch::async, [&] { return unit.run("monitor"); });
  EXPECT_EQ(monitor.wait_for(std::chrono::milliseconds(500)), std::future_status::timeout);
  EXPECT_CODE(unit.run("probe"), not_running);
  EXPECT_EQ(shell("systemctl start mainstay-test"), 0);
  EXPECT_CODE(monitor.get(), success);

  EXPECT_EQ(shell("systemctl stop mainstay-test"), 0);
  EXPECT_CODE(unit.run("monitor"), not_running);
  EXPECT_TRUE(reported.get());
  agent.unwatch(watched.watch);
}

TEST(Apache, WithoutAUnitIsNeitherRunningNorInNeedOfAStop) {
  Resource web("apache", "apache");
  const auto limit = std::chrono::seconds(20);
  const std::map<std::string, std::string> wrong = {{"unit", "apache2@"}};
  EXPECT_CODE(web.run("probe", limit, wrong), not_running);
  EXPECT_CODE(web.run("start", limit, wrong), err_configured);
  EXPECT_CODE(web.run("stop", limit, wrong), success);
}

TEST(Apache, IsStoppedWithoutItsConfiguration) {
  const std::string aside = "mv /etc/apache2/apache2.conf /run/apache2.conf.aside";
  const std::string back = "mv /run/apache2.conf.aside /etc/apache2/apache2.conf";
  Resource web("apache", "apache");
  ASSERT_EQ(web.run("start").code, OcfExitCode::success);
  ASSERT_EQ(shell(aside), 0);
  EXPECT_CODE(web.run("probe"), success);
  EXPECT_CODE(web.run("stop"), success);
  ASSERT_EQ(shell(back), 0);
  EXPECT_NE(shell("systemctl -q is-active apache2"), 0);
}

TEST_F(SystemdUnits, OfAWebServerGetSignalsIfTheirGracefulStopDoesNotEnd) {
  write("mainstay-test-web.service",
        "[Service]\nExecStart=/bin/sh -c 'trap \"\" TERM; sleep infinity'\nKillSignal=SIGWINCH\n");
  ASSERT_EQ(shell("systemctl start mainstay-test-web"), 0);
  EXPECT_CODE(Resource("apache", "apache")
                  .run("stop", std::chrono::seconds(4), {{"unit", "mainstay-test-web"}}),
              success);
  EXPECT_NE(shell("systemctl -q is-active mainstay-test-web"), 0);
}

TEST(Apache, AcceptsLongHeadersAndFailsOnlyLocallyWithABadConfiguration) {
  const std::string file = "/etc/apache2/conf-enabled/test.conf";
  Resource web("apache", "apache");
  std::ofstream(file) << "Nonsense\n";
  EXPECT_CODE(web.run("start"), err_generic);
  EXPECT_CODE(web.run("stop"), success);
  const std::string value(6'000, 'x');
  std::ofstream(file) << "LoadModule headers_module /usr/lib/apache2/modules/mod_headers.so\n"
                      << "Header set One " << value << "\nHeader set Two " << value << "\n";
  EXPECT_CODE(web.run("start", std::chrono::seconds(20), {{"testregex", "</html>"}}), success);
  EXPECT_CODE(web.run("stop"), success);
  std::filesystem::remove(file);
}

TEST(Apache, ServesAndIsChecked) {
  if (shell("systemctl cat apache2.service >/dev/null 2>&1") != 0) {
    GTEST_SKIP() << "no apache2.service here";
  }
  Resource web("apache", "apache");
  EXPECT_CODE(web.run("probe"), not_running);
  EXPECT_CODE(web.run("start"), success);
  EXPECT_CODE(web.run("monitor"), success);
  const auto limit = std::chrono::seconds(20);
  EXPECT_CODE(web.run("monitor", limit,
                      {{"OCF_CHECK_LEVEL", "10"}, {"testurl", "/"}, {"testregex10", "</html>"}}),
              success);
  EXPECT_CODE(web.run("monitor", limit,
                      {{"OCF_CHECK_LEVEL", "10"}, {"testurl", "/"}, {"testregex10", "absent!"}}),
              err_generic);
  EXPECT_CODE(web.run("monitor", limit, {{"statusurl", "http://127.0.0.1:1/"}}), err_generic);
  EXPECT_CODE(web.run("monitor", limit, {{"testconffile", "/tmp/x"}}), declined);
  EXPECT_CODE(web.run("stop"), success);
  EXPECT_CODE(web.run("monitor"), not_running);
}

}  // namespace

int main(int argc, char** argv) {
  std::string first;
  std::getline(std::ifstream("/proc/1/comm"), first);
  if (first != "systemd" || ::geteuid() != 0) {
    std::puts("skipped: needs root in a host that systemd has booted");
    return kSkipped;
  }
  ::testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}

// SPDX-License-Identifier: Apache-2.0
// The helpers of <mainstay/agent_tools.h>, with real processes and sockets.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "core/agent/agent_call.h"
#include "core/agent/mainstay_agent_tools.h"

namespace mainstay::agent {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr auto kLong = 60s;  // Only a failing test waits this long.

class AgentTools : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(::mkdtemp(directory.data()), nullptr);
    input.resource = "one";
    input.type = "test";
    input.state_directory = directory.c_str();
    input.timeout_ms = 60'000;
    input.deadline_ms = (std::chrono::steady_clock::now().time_since_epoch() + kLong) / 1ms;
  }
  void TearDown() override {
    stop_service(context);
    std::filesystem::remove_all(directory);
  }

  const ActionContext& with(const char* value) {
    parameter = {"p", value};
    input.parameters = &parameter;
    input.parameter_count = 1;
    return context;
  }

  /// Starts a shell script as the service. It must write a PID to the file $0 when it is ready.
  Process start_script(const std::string& script) {
    EXPECT_EQ(start_service(context, {"sh", "-c", script, pid_file()}).reason, "");
    EXPECT_TRUE(wait_until(kLong, [&] { return read_pid_file(pid_file()).has_value(); }));
    return read_pid_file(pid_file()).value();
  }
  std::string pid_file() const { return directory + "/pid"; }

  std::string directory = testing::TempDir() + "agent-tools-XXXXXX";
  abi::NameValue parameter{};
  abi::ActionInput input{};
  abi::Plugin plugin{};
  ActionContext context{input, plugin};
};

TEST_F(AgentTools, ParsesParameters) {
  EXPECT_EQ(integer_parameter(with("-12"), "p"), -12);
  EXPECT_EQ(port_parameter(with("65535"), "p"), 65'535);
  EXPECT_EQ(duration_parameter(with("2"), "p"), 2s);
  EXPECT_EQ(duration_parameter(with("250ms"), "p"), 250ms);
  EXPECT_EQ(duration_parameter(with("3MIN"), "p"), 3min);
  EXPECT_TRUE(boolean_parameter(with("Yes"), "p"));
  EXPECT_FALSE(boolean_parameter(with("off"), "p"));
}

TEST_F(AgentTools, RejectsInvalidParameters) {
  for (const char* value : {"", "1x", "0", "65536", "99999999999999999999"}) {
    EXPECT_THROW(port_parameter(with(value), "p"), detail::InvalidParameter) << value;
  }
  for (const char* value : {"", "s", "-1s", "1.5s", "1 day", "99999999999h"}) {
    EXPECT_THROW(duration_parameter(with(value), "p"), detail::InvalidParameter) << value;
  }
  EXPECT_THROW(boolean_parameter(with("ture"), "p"), detail::InvalidParameter);
}

TEST_F(AgentTools, TimeLeftEndsBeforeTheDeadline) {
  EXPECT_LE(time_left(context), kLong - 500ms);
  input.deadline_ms = 0;
  EXPECT_EQ(time_left(context), 0ms);
}

TEST_F(AgentTools, ReadsNotifications) {
  EXPECT_EQ(notification(context).phase, Notification::Phase::none);
  const auto meta = std::to_array<abi::NameValue>({{"on_node", "b"},
                                                   {"notify_type", "pre"},
                                                   {"notify_operation", "promote"},
                                                   {"notify_promoted_uname", " "},
                                                   {"notify_active_uname", "a b"}});
  input.meta = meta.data();
  input.meta_count = meta.size();
  const Notification event = notification(context);
  EXPECT_TRUE(event.is_before(Notification::Operation::promote));
  EXPECT_FALSE(event.is_after(Notification::Operation::promote));
  EXPECT_THAT(event.active, ElementsAre("a", "b"));
  EXPECT_THAT(event.promoted, ElementsAre());
  EXPECT_EQ(node_name(context), "b");
  input.meta_count = 0;
}

TEST_F(AgentTools, RunsPrograms) {
  const ProgramResult failed =
      run_program({"sh", "-c", "echo out; echo a >&2; echo b >&2; exit 3"}, kLong);
  EXPECT_EQ(failed.exit_code, 3);
  EXPECT_EQ(failed.output, "out\n");
  EXPECT_EQ(failed.result.reason, "sh exited with code 3: b");
  EXPECT_EQ(run_program({"head", "-c", "3000000", "/dev/zero"}, kLong).output.size(), 1'048'576U);
  EXPECT_EQ(run_program({"head", "-c", "200000", "/dev/zero"}, kLong).output.size(), 200'000U);
  EXPECT_EQ(run_program({directory + "/absent"}, kLong).result.code, OcfExitCode::err_installed);
  EXPECT_THAT(run_program({"sh", "-c", "kill -PIPE $$"}, kLong).result.reason,
              HasSubstr("signal 13"));
}

TEST_F(AgentTools, KillsAProgramAtTheLimit) {
  EXPECT_EQ(run_program({"sleep", "600"}, 10ms).result.reason, "sleep timed out after 10 ms");
  EXPECT_EQ(run_program({"yes"}, 10ms).result.reason, "yes timed out after 10 ms");
  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1) << "no child remains";
}

TEST_F(AgentTools, DoesNotWaitForAProcessThatKeepsThePipeOpen) {
  const ProgramResult launcher = run_program({"sh", "-c", "sleep 600 & echo $!"}, kLong);
  ASSERT_TRUE(launcher);
  EXPECT_TRUE(end_process(find_process(std::stoi(launcher.output)).value(), kLong));
}

TEST_F(AgentTools, StartsAForegroundServiceOnce) {
  const Process service = start_script("echo $$ >$0; exec sleep 600");
  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1) << "the service is not a child";
  EXPECT_EQ(start_service(context, {"false"}).code, OcfExitCode::success);
  EXPECT_EQ(find_service(context), service);
  EXPECT_EQ(stop_service(context).code, OcfExitCode::success);
  EXPECT_FALSE(is_running(service));
  EXPECT_EQ(start_service(context, {directory + "/absent"}).code, OcfExitCode::err_installed);
}

TEST_F(AgentTools, StartsADaemonAndFindsItWithoutARecord) {
  ASSERT_EQ(start_service(context, {"sh", "-c", "sleep 600 & echo $! >$0", pid_file()}, pid_file())
                .reason,
            "");
  const Process daemon = find_service(context).value();
  std::filesystem::remove(state_path(context, ".process"));
  EXPECT_EQ(stop_service(context, pid_file()).code, OcfExitCode::success);
  EXPECT_FALSE(is_running(daemon));
  EXPECT_EQ(start_service(context, {"false"}, pid_file()).reason, "false exited with code 1");
}

TEST_F(AgentTools, KillsAServiceThatIgnoresSigterm) {
  const Process service = start_script("trap '' TERM; echo $$ >$0; exec sleep 600");
  end_process(service, 20ms);
  EXPECT_TRUE(wait_for_exit(service, kLong));
}

TEST_F(AgentTools, EndsTheWorkersOfAService) {
  const Process worker = start_script("sleep 600 & echo $! >$0; wait");
  EXPECT_EQ(stop_service(context).code, OcfExitCode::success);
  EXPECT_FALSE(is_running(worker));
}

TEST_F(AgentTools, EndsTheWorkersOfADeadMainProcess) {
  for (const bool by_start : {false, true}) {
    const Process worker = start_script("env -i setsid sh -c 'echo $$ >$0; exec sleep 600' $0 &");
    ASSERT_TRUE(wait_until(kLong, [&] { return !find_service(context); }));
    EXPECT_EQ((by_start ? start_service(context, {"true"}) : stop_service(context)).reason, "");
    EXPECT_FALSE(is_running(worker)) << by_start;
    send_signal(worker, SIGKILL);
  }
}

TEST_F(AgentTools, LeavesTheWorkersOfAnotherResourceAlone) {
  const Process worker = start_script("sleep 600 & echo $! >$0");
  input.resource = "two";
  EXPECT_EQ(start_service(context, {"sleep", "600"}).reason, "");
  EXPECT_EQ(stop_service(context).reason, "");
  EXPECT_TRUE(is_running(worker));
  input.resource = "one";
}

TEST_F(AgentTools, AppliesProgramOptions) {
  const CommandLine report = {"/bin/sh", "-c", "echo $PWD $A $HOME"};
  EXPECT_EQ(run_program(report, kLong, {.directory = "/usr", .environment = {"A=1"}}).output,
            "/usr 1\n");
  EXPECT_THAT(run_program(report, kLong, {.directory = directory + "/absent"}).result.reason,
              HasSubstr("in the directory " + directory + "/absent: No such file"));
  EXPECT_THAT(start_service(context, report, {}, {.log_file = directory}).reason,
              HasSubstr("with the log file " + directory + ": Is a directory"));
}

TEST_F(AgentTools, NeverSignalsAReusedPid) {
  const Process other = start_script("echo $$ >$0; exec sleep 600");
  std::filesystem::remove(detail::mark_path(context));  // It now belongs to no resource.
  const Process former{other.pid, other.start_time - 1};
  EXPECT_TRUE(end_process(former, kLong));
  detail::record_service(context, former);
  EXPECT_EQ(stop_service(context, pid_file()).code, OcfExitCode::success);
  std::ofstream(pid_file()) << other.pid;
  std::filesystem::last_write_time(pid_file(), std::filesystem::last_write_time(pid_file()) - 1h);
  EXPECT_EQ(stop_service(context, pid_file()).code, OcfExitCode::success);
  EXPECT_TRUE(is_running(other));
  EXPECT_TRUE(end_process(other, kLong));
}

TEST_F(AgentTools, WatchReportsEachExitOnce) {
  struct Host {
    int descriptor = -1;
    void (*ready)(void*) = nullptr;
    void* context = nullptr;
    int hints = 0;
  } host;
  abi::WatchInput calls{};
  calls.size = sizeof calls;
  calls.watch = calls.loop = &host;
  calls.changed = [](void* self) { ++static_cast<Host*>(self)->hints; };
  calls.add_descriptor = [](void* self, int descriptor, void (*ready)(void*), void* argument) {
    *static_cast<Host*>(self) = {descriptor, ready, argument};
    return self;
  };
  calls.remove_descriptor = [](void*, void*) {};
  const WatchStart begun = ProcessWatch().begin(context, Watcher(calls));
  pollfd event{host.descriptor, POLLIN, 0};
  for (int round = 1; round <= 2; ++round) {
    start_service(context, {"sleep", "600"});
    ProcessWatch exits;  // The agent host may replace the agent object while the watch continues.
    ASSERT_TRUE(exits.follow(context, find_service(context).value()));
    EXPECT_EQ(::poll(&event, 1, 0), 0);
    stop_service(context);
    ASSERT_EQ(::poll(&event, 1, 60'000), 1);
    host.ready(host.context);
    host.ready(host.context);
    EXPECT_EQ(host.hints, round);
  }
}

TEST_F(AgentTools, ChecksATcpService) {
  const detail::Descriptor server(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{
      .sin_family = AF_INET, .sin_port = 0, .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(server.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
  ::getsockname(server.get(), reinterpret_cast<sockaddr*>(&address), &size);
  const std::uint16_t port = ntohs(address.sin_port);
  EXPECT_THAT(check_tcp({.port = port}, kLong).reason, HasSubstr("Connection refused"));
  ::listen(server.get(), 8);
  std::thread echo([&] {
    for (int i = 0; i < 2; ++i) {
      const detail::Descriptor client(::accept(server.get(), nullptr, nullptr));
      const std::string request = detail::receive_bytes(client, 4, detail::Deadline(kLong));
      ::send(client.get(), request.data(), request.size(), MSG_NOSIGNAL);
    }
  });
  EXPECT_EQ(check_tcp({.port = port, .send = "PING", .expect = "PI"}, kLong).reason, "");
  EXPECT_THAT(check_tcp({.port = port, .send = "PING", .expect = "PONG"}, kLong).reason,
              HasSubstr("unexpected response"));
  echo.join();
  EXPECT_THAT(check_tcp({.port = port, .expect = "hello"}, 50ms).reason, HasSubstr("no response"));
  EXPECT_EQ(check_tcp({.address = "no address"}, kLong).code, OcfExitCode::err_configured);
}

class ExitingAgent final : public ServiceAgent {
 public:
  CommandLine command(const ActionContext& context) override {
    return {"sh", "-c", "exit " + std::to_string(integer_parameter(context, "code"))};
  }
  ActionResult check(const ActionContext&) override { return ActionResult::failed("not ready"); }
  ActionResult custom_action(const ActionContext& context) override {
    return context.action() == "backup" ? ActionResult::ok() : ActionResult::unimplemented();
  }
};

extern const abi::Plugin kExiting;
const abi::Plugin kExiting = detail::make_record<ExitingAgent, kExiting>({});

TEST_F(AgentTools, ServiceAgentReportsFailuresAndRunsCustomActions) {
  PluginInstance agent(kExiting);
  const auto run = [&](const std::string& action, const std::string& code) {
    AgentCall call;
    call.action = action;
    call.parameters = {{"code", code}};
    call.state_directory = directory;
    return agent.run(call, {});
  };
  EXPECT_THAT(run("start", "1").reason, HasSubstr("exited during its start"));
  EXPECT_EQ(run("validate-all", "x").reason, "parameter code must be an integer, not 'x'");
  EXPECT_EQ(run("start", "x").code, OcfExitCode::err_configured);
  EXPECT_EQ(run("monitor", "x").code, OcfExitCode::not_running);
  EXPECT_EQ(run("stop", "x").code, OcfExitCode::success);
  EXPECT_EQ(run("backup", "1").code, OcfExitCode::success);
  EXPECT_EQ(run("other", "1").code, OcfExitCode::err_unimplemented);
}

}  // namespace
}  // namespace mainstay::agent

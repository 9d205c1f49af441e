// SPDX-License-Identifier: Apache-2.0
// ocf:mainstay:process, compared with ocf:heartbeat:anything. Each agent ignores the parameters of
// the other.
#include <fstream>

#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

/// Installs /run/p/NAME, a shell script.
void install_server(const std::string& name, const std::string& body) {
  std::ofstream("/run/p/" + name) << "#!/bin/sh\n" << body << "\n";
  shell("chmod 755 /run/p/" + name);
}

void build_servers() {
  shell("ip link set lo up && mkdir -m 777 /run/p && cp /bin/sleep /run/p/server");
  shell("cp /bin/sleep /run/p/worker");
  install_server("forks",
                 "setsid /run/p/worker 600 &\n"
                 "until pgrep -x worker >/dev/null; do sleep 0.01; done\n"
                 "touch /run/p/ready; exec /run/p/server 600");
  install_server("daemon", "/run/p/forks & echo $! >/run/p/pid");
  install_server("reports",
                 "trap 'echo INT; exit' INT\n"
                 "echo \"$(id -un) $(id -Gn) $PWD $USER $A|$1|$2\"; touch /run/p/ready\n"
                 "while :; do sleep 0.01; done");
}

const Agent kProcess{
    .provider = "mainstay",
    .type = "process",
    .plugin = "process",
    .build = build_servers,
    .look = []() -> nlohmann::json { return nullptr; },
    .story = {"validate-all", "probe", "start", "monitor", "start", "stop", "monitor", "stop"},
    .common = {{"command", "/run/p/server 600"},
               {"binfile", "/run/p/server"},
               {"cmdline_options", "600"}},
    .script = {{"heartbeat", "anything"}},
};

std::string await(const std::string& condition) {
  return "!timeout 60 sh -c 'until " + condition + "; do sleep 0.01; done'";
}

const std::string kServerRuns = await("pgrep -x server >/dev/null");
const std::string kServerIsGone = await("! pgrep -x server >/dev/null");
const std::string kKillServer = "!kill -9 $(pgrep -x server)";  // in the PID namespace of the case
const Story kNeverStarted = {"validate-all", "probe", "stop"};

const std::vector<Case> kProcessCases = {
    {"Plain"},
    {"Killed",
     {},
     {"start", "monitor", kServerRuns, kKillServer, "event", kServerIsGone, "monitor", "probe",
      "stop", "monitor"}},
    {"FailingCheck",
     {{"check_command", "/bin/test ! -e /run/p/ill"}, {"monitor_hook", "test ! -e /run/p/ill"}},
     {"start", "monitor", "!touch /run/p/ill", "monitor", "stop", kServerIsGone, "monitor"}},
    {"MissingProgram", {{"command", "/run/p/none"}, {"binfile", "/run/p/none"}}, kNeverStarted},
    {"MissingUser", {{"user", "no-such-user"}}, kNeverStarted},
    {"MissingDirectory", {{"directory", "/run/none"}, {"workdir", "/run/none"}}, kNeverStarted},
};

INSTANTIATE_TEST_SUITE_P(Process, Parity, ::testing::ValuesIn(all_of(kProcess, kProcessCases)),
                         name_of);

/// The exit codes of the native agent. Empty if a shell command of the story fails.
std::vector<int> process_codes(const Parameters& parameters, const Story& story) {
  std::vector<int> codes;
  for (const auto& step : tell_natively(kProcess, {"", parameters, story})) {
    codes.push_back(step["code"]);
  }
  return codes;
}

TEST(Process, AppliesItsSettings) {
  EXPECT_EQ(
      process_codes({{"command", R"(/run/p/reports "it's" '$B  c')"},
                     {"user", "nobody"},
                     {"group", "daemon"},
                     {"directory", "/run/p"},
                     {"environment", "A='1 2'"},
                     {"log_file", "/run/p/log"},
                     {"stop_signal", "SIGINT"},
                     {"check_file", "/run/p/ready"},
                     {"check_command", "/bin/sh -c 'test $(id -un) = nobody'"}},
                    {"!touch /run/p/ready; chmod 666 /run/p/ready", "start",
                     R"(!grep -qxF 'nobody daemon /run/p nobody 1 2|it'\''s|$B  c' /run/p/log)",
                     "monitor", "!rm /run/p/ready", "monitor", "stop", "!grep -qx INT /run/p/log"}),
      (std::vector{0, 0, 1, 0}));
}

TEST(Process, EndsTheWorkersOfADeadMainProcess) {
  for (Parameters parameters : {Parameters{{"command", "/run/p/forks"}},
                                {{"command", "/run/p/daemon"}, {"pid_file", "/run/p/pid"}}}) {
    parameters["check_file"] = "/run/p/ready";
    const std::string workers = "!test $(pgrep -cx -r R,S,D worker) = ";
    EXPECT_EQ(process_codes(parameters, {"start", kServerRuns, kKillServer, kServerIsGone,
                                         workers + "1", "probe", "stop", workers + "0", "probe"}),
              (std::vector{0, 1, 0, 7}));
  }
}

TEST(Process, OutlivesItsAgentHost) {
  EXPECT_EQ(process_codes({}, {"start", "new-executor", "monitor", kKillServer, "event", "stop"}),
            (std::vector{0, 0, 0, 0}));
}

TEST(Process, MayGainPrivileges) {
  const std::string as_here =
      "!grep -qx \"$(grep NoNewPrivs /proc/self/status)\" /proc/$(pgrep -x server)/status";
  EXPECT_EQ(process_codes({}, {"start", as_here, "stop"}), (std::vector{0, 0}));
}

TEST(Process, StartWaitsForThePort) {
  EXPECT_EQ(process_codes({{"command", "/usr/bin/python3 -m http.server -b 127.0.0.1 8080"},
                           {"check_port", "8080"},
                           {"log_file", "/dev/null"}},
                          {"start", "!ss -Hltn | grep -q :8080", "stop"}),
            (std::vector{0, 0}));
  EXPECT_EQ(process_codes({{"command", "/bin/false"}, {"check_port", "8080"}}, {"start", "stop"}),
            (std::vector{1, 0}));
}

TEST(Process, InvalidParametersFailTheStartButNotTheStop) {
  for (const Parameters::value_type& wrong : Parameters{{"command", "server"},
                                                        {"check_command", "/bin/echo 'a"},
                                                        {"environment", "A"},
                                                        {"pid_file", "pid"},
                                                        {"stop_signal", "STOP"},
                                                        {"check_port", "0"}}) {
    EXPECT_EQ(process_codes({wrong}, {"probe", "start", "stop"}), (std::vector{7, 6, 0}))
        << wrong.first;
  }
}

}  // namespace
}  // namespace mainstay::parity

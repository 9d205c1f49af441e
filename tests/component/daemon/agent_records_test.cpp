// SPDX-License-Identifier: Apache-2.0
// The record, the jobs, the commands and the service of a plugin, on a real daemon.
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <fstream>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "tests/component/daemon/operator.h"

namespace mainstay::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class RecordingAgent : public Operator {
 protected:
  RecordingAgent() { daemon_options_ = {"--agent-dir=" TEST_PLUGIN_DIR}; }

  /// Commands find the plugins beside their agent host.
  void SetUp() override {
    if (::geteuid() != 0) {
      GTEST_SKIP() << "only root can use a record";
    }
    std::filesystem::create_directories(path("bin"));
    std::filesystem::create_directories(path("lib/mainstay/agents"));
    for (const std::string name : {"/mainstay-agent-host", "/mainstay-ocf"}) {
      std::filesystem::copy_file(MAINSTAY_PROGRAM_DIRECTORY + name, path("bin" + name));
    }
    std::filesystem::copy_file(TEST_PLUGIN_DIR "/recording.so",
                               path("lib/mainstay/agents/recording.so"));
    Operator::SetUp();
  }

  /// The ID is unique, because all daemons share the state directory of agents.
  Answer attempt(const std::string& command, const std::string& rest = "") const {
    return call(formatted("MAINSTAY_LIBEXEC={} {}/mainstay {} {} {} </dev/null", path("bin"),
                          MAINSTAY_PROGRAM_DIRECTORY, command, id_, rest));
  }
  std::string succeed(const std::string& command, const std::string& rest = "") const {
    const Answer answer = attempt(command, rest);
    EXPECT_EQ(answer.code, 0) << command << " " << rest << "\n" << answer.text;
    return answer.text;
  }
  std::string failure(const std::string& command, const std::string& rest = "") const {
    const Answer answer = attempt(command, rest);
    EXPECT_EQ(answer.code, 1) << command << " " << rest << "\n" << answer.text;
    return answer.text;
  }
  std::string await(const std::string& command, const std::string& rest,
                    const std::string& text) const {
    const auto limit = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    std::string output;
    while (output.find(text) == std::string::npos && std::chrono::steady_clock::now() < limit) {
      output = attempt(command, rest).text;
    }
    EXPECT_THAT(output, HasSubstr(text));
    return output;
  }
  std::string await_state(const std::string& text) const {
    return await("resource action", "inspect", text);
  }
  std::string create(const std::string& more = "") const {
    const std::string output =
        succeed("resource create",
                formatted("ocf:test:Recording gate={} {} --wait=60", path("gate"), more));
    await("resource record", "", "durable=true");
    return output;
  }
  static int number_after(const std::string& text, const std::string& prefix) {
    return leading_number<int>(text.substr(text.find(prefix) + prefix.size())).value_or(0);
  }
  void restart_daemon(int signal) {
    daemon_.signal(signal);
    daemon_.wait();
    ASSERT_TRUE(daemon_.start(daemon_options_));
  }

  const std::string id_ = formatted("R{}", ::getpid());
};

TEST_F(RecordingAgent, IsDescribedWithItsCommandsAndValues) {
  const auto describe = [this](const std::string& option) {
    return call(formatted("MAINSTAY_LIBEXEC={} {}/mainstay resource describe ocf:test:Recording {}",
                          path("bin"), MAINSTAY_PROGRAM_DIRECTORY, option))
        .text;
  };
  const std::string text = describe("");
  EXPECT_THAT(text, HasSubstr("Allowed values: safe, fast, refuse\n  word (secret):"));
  EXPECT_THAT(text, HasSubstr("  write [value=VALUE] [version=VALUE] --yes:\n      Replaces the"));
  EXPECT_THAT(text, Not(HasSubstr("launch:\n    interval")));
  const Json write = Json::parse(describe("--json")).at("actions").at(4);
  EXPECT_EQ(write.at("help"), "Replaces the record");
  EXPECT_EQ(write.at("arguments"), Json::array({"value", "version"}));
  EXPECT_EQ(write.at("destructive"), true);
}

TEST_F(RecordingAgent, IsValidatedAtItsCreation) {
  EXPECT_THAT(failure("resource create", "ocf:test:Recording mode=other"), HasSubstr("safe"));
  EXPECT_THAT(failure("resource create", "ocf:test:Recording mode=refuse"),
              HasSubstr("an obstacle"));
  EXPECT_THAT(create("mode=fast --agent-validation"), HasSubstr("this mode can lose data"));
  EXPECT_THAT(succeed("resource config"), HasSubstr("monitor"));
  EXPECT_THAT(succeed("resource config"), Not(HasSubstr("launch")));
  succeed("resource delete");
  EXPECT_THAT(create("mode=fast"), HasSubstr("this mode can lose data"));
}

TEST_F(RecordingAgent, RunsACommandOnlyWithItsArgumentsAndAConfirmation) {
  create();
  EXPECT_THAT(failure("resource action", "write value=one"), HasSubstr("Replaces the record"));
  EXPECT_THAT(failure("resource action", "write other=1 --yes"), HasSubstr("no argument 'other'"));
  EXPECT_THAT(failure("resource action", "write --yes --node node7"), HasSubstr("no node named"));
  EXPECT_THAT(failure("resource action", "copy"), HasSubstr("returned 3"));
  EXPECT_THAT(daemon_.log(), Not(HasSubstr("begin the action write")));

  EXPECT_THAT(succeed("resource action", "write 'value=one two' --yes --node node1"),
              HasSubstr("timeout=90000"));
  EXPECT_THAT(succeed("resource record"), HasSubstr("\nvalue=one two\n"));
  EXPECT_THAT(daemon_.log(),
              ContainsRegex("audit .*begin the action write of " + id_ + ". result=done"));
}

TEST_F(RecordingAgent, UsesTheSocketOfTheCommandLine) {
  create();
  const Answer answer = call(formatted(
      "MAINSTAY_SOCKET={} MAINSTAY_LIBEXEC={} {}/mainstay --socket {} resource action {} write "
      "value=one --yes",
      path("no.sock"), path("bin"), MAINSTAY_PROGRAM_DIRECTORY, path("run/mainstayd.sock"), id_));
  EXPECT_THAT(succeed("resource record"), HasSubstr("\nvalue=one\n")) << answer.text;
}

TEST_F(RecordingAgent, WritesOnlyTheVersionThatItHasRead) {
  create();
  const std::string shown = succeed("resource record");
  const std::string version = shown.substr(8, shown.find('\n') - 8);
  succeed("resource record", version + " one");
  EXPECT_THAT(failure("resource record", version + " two"), HasSubstr("has changed"));
  EXPECT_THAT(failure("resource action", "write --yes value=two version=" + version),
              HasSubstr("conflict"));
  EXPECT_THAT(failure("resource action", "write --yes value=" + std::string(4097, 'x')),
              HasSubstr("the limit is 4096"));
  await_state("value=one managed node1=hello");
  EXPECT_THAT(type("status --full") + type("status --json"), Not(HasSubstr("hello")));
  succeed("resource unmanage");
  await_state("value=one unmanaged");
}

TEST_F(RecordingAgent, KeepsItsRecordThroughOlderConfigurationsAndRestarts) {
  create();
  succeed("resource action", "write value=old --yes");
  type("cib >" + path("old.xml"));
  type("config export >" + path("old.yaml"));
  succeed("resource meta", "priority=1");
  const std::string stored = call("cat " + path("state/cib/cib.xml")).text;
  succeed("resource action", "write value=new --yes");
  // A checkpoint is an earlier state of this file.
  EXPECT_EQ(call("cat " + path("state/cib/cib.xml")).text, stored);
  for (const std::string& restore : {"cluster cib-push --force --config " + path("old.xml"),
                                     "apply --yes --force " + path("old.yaml")}) {
    type(restore);
    EXPECT_THAT(succeed("resource config"), Not(HasSubstr("priority"))) << restore;
    EXPECT_THAT(succeed("resource record"), HasSubstr("durable=true\nmanaged=true\nvalue=new\n"));
    succeed("resource meta", "priority=1");
  }
  restart_daemon(SIGKILL);
  await("resource record", "", "durable=true\nmanaged=true\nvalue=new\n");
}

TEST_F(RecordingAgent, DoesNotInheritTheRecordOfADeletedResource) {
  create();
  succeed("resource action", "write value=old --yes");
  succeed("resource delete");
  create();
  EXPECT_THAT(succeed("resource record"), HasSubstr("\nvalue=\n"));
}

TEST_F(RecordingAgent, RunsAJobThatOutlivesTheDaemonAndItsHosts) {
  create("word=fox");
  await_state("no job");
  succeed("resource action", "launch");
  const int job = number_after(await_state("copying with ******"), "job=");
  restart_daemon(SIGKILL);
  await("resource record", "", "durable=true");
  succeed("resource action", "launch");
  EXPECT_EQ(number_after(await_state("job="), "job="), job);
  std::ofstream(path("gate")) << "";
  EXPECT_THAT(await_state("result=1 ended with ******"), HasSubstr("value=copied"));
}

TEST_F(RecordingAgent, ReportsAKilledJobAndEndsAJobAtItsStop) {
  create();
  succeed("resource action", "launch");
  const int killed = number_after(await_state("copying"), "job=");
  ASSERT_GT(killed, 1);
  ::kill(killed, SIGKILL);
  await_state("result=1 the job was interrupted");

  succeed("resource action", "launch");
  const int job = number_after(await_state("copying"), "job=");
  succeed("resource disable", "--wait=60");
  await_state("no job");
  // The program of a zombie is empty.
  EXPECT_EQ(read_file(formatted("/proc/{}/cmdline", job), 4096).value_or(""), "");
}

TEST_F(RecordingAgent, GivesItsServiceItsOwnLimit) {
  create();
  const int service = number_after(await_state("service="), "service=");
  EXPECT_THAT(read_file(formatted("/proc/{}/limits", service), 8192).value_or(""),
              ContainsRegex("Max open files +777 "));
}

TEST_F(RecordingAgent, ShowsTheOutputOfAServiceThatExitsDuringItsStart) {
  std::ofstream(path("gate.unready")) << "";
  create("'script=echo bad $((6 * 7)); exit 1' --disabled");
  EXPECT_THAT(failure("resource debug-start"), HasSubstr("exited during its start: bad 42"));
  succeed("resource debug-stop");
}

TEST_F(RecordingAgent, PrintsABacktraceWhenItCrashes) {
  create();
#ifdef __SANITIZE_ADDRESS__
  EXPECT_THAT(failure("resource action", "crash"), HasSubstr("AddressSanitizer"));
#else
  EXPECT_THAT(failure("resource action", "crash"), ContainsRegex("addr2line .*recording.so"));
#endif
}

}  // namespace
}  // namespace mainstay::test

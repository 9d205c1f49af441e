// SPDX-License-Identifier: Apache-2.0
// The commands that show an agent's build, progress and error output, and mainstayd's failed start.
#include <chrono>
#include <csignal>
#include <fstream>

#include "tests/component/daemon/operator.h"

namespace mainstay::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class ReportingAgent : public Operator {
 protected:
  ReportingAgent() { daemon_options_ = {"--agent-dir=" TEST_PLUGIN_DIR}; }

  /// Repeats the command until its output contains `text`.
  std::string await(const std::string& words, const std::string& text) const {
    const auto limit = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    std::string output;
    while (output.find(text) == std::string::npos && std::chrono::steady_clock::now() < limit) {
      output = type(words);
    }
    EXPECT_THAT(output, HasSubstr(text));
    return output;
  }
};

TEST_F(ReportingAgent, ShowsProgressThenErrorOutput) {
  type("resource create R ocf:test:Reporting password=swordfish gate=" + path("gate") +
       " op start timeout=120s --force");
  await("status --full", ": replaying the log\n");
  std::ofstream(path("gate")) << "";
  const std::string status = await("status --full", "    > cannot log in with ******\n");
  EXPECT_THAT(status, Not(HasSubstr("an ordinary line")));
  EXPECT_THAT(status, Not(HasSubstr("replaying")));
  EXPECT_THAT(type("status"), Not(HasSubstr("cannot log in")));
  EXPECT_THAT(type("status --json"), HasSubstr("cannot log in with ******"));
  EXPECT_THAT(type("explain R"), HasSubstr("      > cannot log in with ******\n"));

  const std::string sum = call("sha256sum " TEST_PLUGIN_DIR "/reporting.so").text.substr(0, 12);
  EXPECT_THAT(await("agent list", sum + "  reporting.so\n"),
              testing::ContainsRegex("ocf:test:Reporting .* 4.2 "));
}

TEST_F(Operator, StatusShowsWhyTheDaemonHasNotStarted) {
  const auto stop = [this] {
    daemon_.signal(SIGTERM);
    daemon_.wait();
  };
  stop();
  EXPECT_FALSE(daemon_.start({"--watchdog=" + path("missing")}));
  if (daemon_.running()) {
    daemon_.wait();
  }
  refuse("status", 1, "The last start of mainstayd failed: cannot open the watchdog device");
  ASSERT_TRUE(daemon_.start());
  stop();
  EXPECT_THAT(run("status").text, Not(HasSubstr("watchdog")));
}

TEST_F(Operator, RunsOnlyCustomActions) {
  type(dummy("D"));
  refuse("resource action D stop", 1, "reserved for the cluster");
  refuse("resource action D checkpoint", 1, "Operation checkpoint of D returned 3");
  EXPECT_THAT(type("resource action D validate-all"), HasSubstr("returned 0"));
}

}  // namespace
}  // namespace mainstay::test

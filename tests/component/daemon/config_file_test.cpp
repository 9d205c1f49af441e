// SPDX-License-Identifier: Apache-2.0
// mainstay.conf: no line is dropped silently, and no file that a release accepted stops the daemon.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <fstream>

#include "core/daemon/options.h"
#include "tests/component/daemon/daemon_process.h"

namespace mainstay::daemon {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class ConfigFile : public testing::Test {
 protected:
  ParsedOptions parse(const std::string& content) {
    std::ofstream(daemon_.config()) << content;
    return parse_options(arguments_);
  }

  test::DaemonProcess daemon_;

 private:
  std::string program_ = "mainstayd";
  std::string option_ = "--config=" + daemon_.config().string();
  std::array<char*, 2> arguments_ = {program_.data(), option_.data()};
};

TEST_F(ConfigFile, NamesEveryLineWithoutEffect) {
  const ParsedOptions parsed = parse(
      "# comment\nwatchdg = \"x\"\nnode_name = a\nnode-name: alpha\nnode-name = a b\n"
      "log-level = info\nlog-level = info\n[daemon]\nmembership = corosync\n");
  EXPECT_TRUE(parsed.run);
  EXPECT_THAT(
      parsed.options.warnings,
      ElementsAre(HasSubstr("mainstay.conf:2: the unknown setting 'watchdg' is ignored. Did you "
                            "mean 'watchdog'?"),
                  HasSubstr("Did you mean 'node-name'?"), HasSubstr("Write: node-name = VALUE"),
                  HasSubstr(":5: only the last word"), HasSubstr(":7: 'log-level' is set more"),
                  HasSubstr(":9: 'membership' is ignored because it follows [daemon]")));
}

TEST_F(ConfigFile, HasNoWarningForAnySetting) {
  EXPECT_THAT(parse("membership = auto\nnode-name = \"a\" # b\nstate-dir=/a\nrun-dir=/a\n"
                    "agent-dir=/a\nlibexec-dir=/a\nwatchdog = \"\"\nwatchdog-timeout = 5\n"
                    "log-level = 'info'\n")
                  .options.warnings,
              IsEmpty());
}

TEST_F(ConfigFile, MeansTheSameWithEveryLineEndAndAByteOrderMark) {
  for (const char* content : {"node-name = a\nwatchdog = /w\n", "node-name = a\rwatchdog = /w\r",
                              "\xEF\xBB\xBFnode-name = a\r\nwatchdog = /w\r\n"}) {
    const Options options = parse(content).options;
    EXPECT_EQ(options.node_name, "a");
    EXPECT_EQ(options.watchdog, "/w");
    EXPECT_THAT(options.warnings, IsEmpty());
  }
}

TEST_F(ConfigFile, RefusesAnInvalidValueWithItsLine) {
  testing::internal::CaptureStderr();
  EXPECT_FALSE(parse("\nlog-level = \"verbose\"\n").run);
  EXPECT_FALSE(parse("watchdog-timeout = soon\n").run);
  const std::string printed = testing::internal::GetCapturedStderr();
  EXPECT_THAT(printed, HasSubstr("mainstay.conf:2: 'verbose' is not a valid log-level. Use error"));
  EXPECT_THAT(printed, HasSubstr("mainstay.conf:1: 'soon' is not a valid watchdog-timeout"));
}

TEST_F(ConfigFile, StillLoadsIfEarlierReleasesDidNotSeeItsInvalidValue) {
  const ParsedOptions parsed = parse("# comment\rlog-level = verbose\r");
  EXPECT_TRUE(parsed.run);
  EXPECT_THAT(parsed.options.warnings, ElementsAre(HasSubstr(":2: 'verbose' is not a valid")));
}

TEST_F(ConfigFile, ShowsItsWarningsInStatus) {
  std::ofstream(daemon_.config()) << "watchdg = x\n";
  ASSERT_TRUE(daemon_.start());
  const auto reply = daemon_.ask(ipc::QueryStatus{});
  ASSERT_TRUE(reply && reply->status);
  EXPECT_THAT(reply->status->notices, Contains(HasSubstr("Did you mean 'watchdog'?")));
  EXPECT_THAT(daemon_.log(), HasSubstr("Did you mean 'watchdog'?"));
}

}  // namespace
}  // namespace mainstay::daemon

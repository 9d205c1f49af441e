// SPDX-License-Identifier: Apache-2.0
// One child process: its output, its end, its limits.
#include "core/base/process.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>

namespace {

using mainstay::ProcessRequest;
using mainstay::run_process;

ProcessRequest shell(const std::string& script) {
  ProcessRequest request;
  request.arguments = {"/bin/sh", "-c", script};
  request.own_group = true;
  return request;
}

TEST(RunProcess, TellsOutputAndExitCode) {
  ProcessRequest request = shell("echo out; echo one >&2; printf two >&2; exit 7");
  std::vector<std::string> lines;
  request.on_error_line = [&](std::string_view line) { lines.emplace_back(line); };
  const auto end = run_process(request);
  ASSERT_TRUE(end);
  EXPECT_EQ(end->exit_status, 7);
  EXPECT_EQ(end->output, "out\n");
  EXPECT_EQ(lines, (std::vector<std::string>{"one", "two"}));
}

TEST(RunProcess, TellsTheSignal) {
  const auto end = run_process(shell("kill -11 $$"));
  ASSERT_TRUE(end);
  EXPECT_EQ(end->signal, 11);
}

TEST(RunProcess, DoesNotWaitForWhatTheChildLeavesRunning) {
  const auto end = run_process(shell("sleep 1000 & echo $!"));
  ASSERT_TRUE(end);
  const int background = std::stoi(end->output);
  EXPECT_EQ(::kill(background, 0), 0);
  ::kill(background, SIGKILL);
}

TEST(RunProcess, EndsWhatIgnoresTheFirstSignal) {
  ProcessRequest request = shell("trap '' TERM; while :; do sleep 1000; done");
  request.timeout = std::chrono::milliseconds(50);
  request.grace = std::chrono::milliseconds(50);
  const auto end = run_process(request);
  ASSERT_TRUE(end);
  EXPECT_TRUE(end->timed_out);
  EXPECT_EQ(end->signal, SIGKILL);
}

TEST(RunProcess, TerminatesWhatIsCancelled) {
  ProcessRequest request = shell("exec sleep 1000");
  request.grace = std::chrono::seconds(60);
  request.is_cancelled = [] { return true; };
  const auto end = run_process(request);
  ASSERT_TRUE(end);
  EXPECT_TRUE(end->timed_out);
  EXPECT_EQ(end->signal, SIGTERM);
}

TEST(RunProcess, BoundsOutput) {
  ProcessRequest request = shell("head -c 1000000 /dev/zero");
  request.max_output = 1000;
  const auto end = run_process(request);
  ASSERT_TRUE(end);
  EXPECT_EQ(end->exit_status, 0);
  EXPECT_EQ(end->output.size(), 1000U);
}

TEST(RunProcess, PassesInputAndMergesStreams) {
  ProcessRequest request = shell("wc -c; echo warning >&2");
  request.input = std::string(1'000'000, 'x');
  request.errors = mainstay::Stream::merged;
  EXPECT_EQ(run_process(request).value().output, "1000000\nwarning\n");
}

TEST(RunProcess, GivesEachOfSeveralItsOwnTimeout) {
  ProcessRequest hanging = shell("sleep 1000");
  hanging.timeout = std::chrono::milliseconds(20);
  std::vector<mainstay::Process> all;
  all.push_back(*mainstay::Process::start(hanging));
  all.push_back(*mainstay::Process::start(shell("head -c 500000 /dev/zero; exit 3")));
  const auto results = mainstay::Process::wait_all(all);
  EXPECT_TRUE(results[0].timed_out);
  EXPECT_EQ(results[1].ending(), "exit status 3");
  EXPECT_EQ(results[1].output.size(), 500'000U);
}

TEST(RunProcess, FailsForAProgramThatIsNotThere) {
  ProcessRequest request = shell("");
  request.arguments[0] = "/nonexistent";
  const auto end = run_process(request);
  ASSERT_FALSE(end);
  EXPECT_THAT(end.error().context, testing::HasSubstr("/nonexistent"));
}

}  // namespace

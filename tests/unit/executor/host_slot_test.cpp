// SPDX-License-Identifier: Apache-2.0
// The test plays the agent host.
#include "core/executor/host_slot.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "tests/support/manual_system.h"

namespace mainstay::executor {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using namespace std::chrono_literals;

class Slot : public ::testing::Test, protected test::ManualSystem {
 protected:
  JobPtr submit(const std::string& resource) {
    model::ActionRequest request;
    request.resource = resource;
    request.action = "start";
    request.timeout = 20s;
    auto job = std::make_shared<Job>(request, nullptr, loop.steady());
    slot_.submit(job);
    return job;
  }
  test::ManualProcesses::Helper& host() { return processes.helpers.back(); }
  void send(const Frame& frame) { host().listener.on_data(*encode(frame)); }
  void exit_host() { host().listener.on_exit({.exit_status = 3}); }
  void succeed(const std::string& resource) {
    send(EndedFrame{.id = ids_.at(resource), .reason = "ok"});
  }
  /// The resources whose actions the host has received since the last call.
  std::vector<std::string> take_begun() {
    std::vector<std::string> begun;
    for (const std::string& bytes : std::exchange(host().received, {})) {
      const auto run = std::get<RunFrame>(*decode(bytes));
      ids_[run.resource] = run.id;
      begun.push_back(run.resource);
    }
    return begun;
  }
  std::vector<std::string> become_ready() {
    send(ReadyFrame{});
    return take_begun();
  }
  /// Submits an action, and returns the time until a new host is started for it. With `crashes`,
  /// the present host exits first.
  Duration delay_of_next_host(bool crashes = false) {
    const TimePoint begin = loop.steady();
    const std::size_t before = processes.helpers.size();
    if (crashes) {
      exit_host();
    }
    for (submit("A"); processes.helpers.size() == before && loop.steady() < begin + 1min;) {
      loop.advance(1ms);
    }
    become_ready();
    return loop.steady() - begin;
  }

  std::vector<std::string> ended_;
  std::map<std::string, std::uint64_t> ids_;
  HostSlot slot_{
      system(),
      {.name = "plugin", .plugin = "/plugin.so", .arguments = {"host"}, .parallel = 3},
      {.finished =
           [this](const JobPtr& job, const Verdict& verdict) {
             ended_.push_back(formatted("{}: {}", job->request.resource, verdict.reason));
           },
       .changed = nullptr,
       .attribute = nullptr,
       .progress = nullptr,
       .build = nullptr,
       .gone = [] {}}};
};

TEST_F(Slot, RunsALimitedNumberOfActionsOnceTheHostIsReady) {
  for (const char* resource : {"A", "B", "C", "D"}) {
    submit(resource);
  }
  EXPECT_THAT(take_begun(), IsEmpty());
  EXPECT_THAT(become_ready(), ElementsAre("A", "B", "C"));
  succeed("B");
  EXPECT_THAT(take_begun(), ElementsAre("D"));
  EXPECT_THAT(ended_, ElementsAre("B: ok"));
}

TEST_F(Slot, SendsAnActionAgainIfTheSocketWasFull) {
  submit("A");
  host().is_reading = false;
  EXPECT_THAT(become_ready(), IsEmpty());
  host().is_reading = true;
  loop.advance(5ms);
  EXPECT_THAT(take_begun(), ElementsAre("A"));
}

TEST_F(Slot, RepeatsTheActionsOfACrashedHostAloneAndInTheirOrder) {
  submit("A");
  submit("B");
  become_ready();
  exit_host();
  EXPECT_THAT(become_ready(), ElementsAre("A"));
  succeed("A");
  EXPECT_THAT(take_begun(), ElementsAre("B"));
  exit_host();
  EXPECT_THAT(ended_,
              ElementsAre("A: ok", "B: plugin: the agent host exited (exit code 3) during start"));
}

TEST_F(Slot, DelaysTheHostAfterRepeatedCrashesUntilAnActionEnds) {
  submit("A");
  become_ready();
  for (const Duration expected : {0ms, 50ms, 100ms, 200ms}) {
    EXPECT_EQ(delay_of_next_host(true), expected);
  }
  succeed("A");
  submit("A");
  EXPECT_EQ(delay_of_next_host(true), 0ms);
}

TEST_F(Slot, DoesNotDelayTheHostAfterCrashesWithoutAnAction) {
  submit("A");
  become_ready();
  for (int crash = 0; crash < 3; ++crash) {
    succeed("A");
    EXPECT_EQ(delay_of_next_host(true), 0ms);
  }
}

TEST_F(Slot, TriesAStartTwiceAndAStopFiveTimesIfTheHostExits) {
  for (const auto& [action, attempts] : {std::pair("start", 2), std::pair("stop", 5)}) {
    submit("A")->request.action = action;
    for (int attempt = 0; attempt < attempts; ++attempt) {
      EXPECT_THAT(ended_, IsEmpty());
      loop.advance(4s);
      EXPECT_THAT(become_ready(), ElementsAre("A"));
      exit_host();
    }
    EXPECT_THAT(
        std::exchange(ended_, {}),
        ElementsAre(formatted("A: plugin: the agent host exited (exit code 3) during {}", action)));
  }
}

TEST_F(Slot, KillsTheHostAndTheProcessesOfAnActionAtItsTimeout) {
  submit("A");
  become_ready();
  send(SpawnedFrame{ids_.at("A"), 77});
  loop.advance(20s);
  submit("B");
  EXPECT_FALSE(host().is_killed);
  loop.advance(200ms);
  ASSERT_TRUE(host().is_killed);
  exit_host();
  EXPECT_THAT(processes.killed_groups, ElementsAre(77));
  EXPECT_THAT(ended_, ElementsAre("A: timed out after 20s"));
  EXPECT_THAT(become_ready(), ElementsAre("B"));
}

TEST_F(Slot, DoesNotRepeatAnAbortedAction) {
  const JobPtr job = submit("A");
  become_ready();
  slot_.abort(job);
  ASSERT_TRUE(host().is_killed);
  exit_host();
  EXPECT_THAT(ended_, ElementsAre("A: cancelled"));
  EXPECT_THAT(processes.helpers, SizeIs(1));
}

TEST_F(Slot, FailsTheActionsIfTheHostRefusesToServe) {
  submit("A");
  send(ReadyFrame{.failure = "bad plugin"});
  exit_host();
  EXPECT_THAT(ended_, ElementsAre("A: plugin cannot be used: bad plugin"));
  EXPECT_EQ(delay_of_next_host(), 5s);
}

TEST_F(Slot, FailsTheActionsIfNoHostCanBeStarted) {
  processes.can_start_helpers = false;
  submit("A");
  loop.advance(10s);
  EXPECT_THAT(ended_, ElementsAre("A: plugin cannot be used: no such program"));
}

TEST_F(Slot, ForgetsAFailedStartOnceAHostRuns) {
  processes.can_start_helpers = false;
  submit("A");
  processes.can_start_helpers = true;
  loop.advance(50ms);
  exit_host();
  loop.advance(50ms);
  EXPECT_THAT(ended_, IsEmpty());
  EXPECT_THAT(become_ready(), ElementsAre("A"));
}

TEST_F(Slot, KillsAHostThatIsNotReadyInTime) {
  submit("A");
  loop.advance(10s);
  EXPECT_TRUE(host().is_killed);
}

TEST_F(Slot, KillsAHostThatBreaksTheProtocol) {
  for (const Frame& frame : {Frame(EndedFrame{.id = 99, .reason = ""}), Frame(CancelFrame{1}),
                             Frame(ReadyFrame{kProtocol + 1, ""})}) {
    delay_of_next_host();
    send(frame);
    EXPECT_TRUE(host().is_killed);
    exit_host();
  }
}

TEST_F(Slot, ReplacesAnExhaustedHostWhenItIsIdle) {
  submit("A");
  submit("B");
  become_ready();
  send(EndedFrame{.id = ids_.at("A"), .exhausted = true, .reason = ""});
  submit("C");
  EXPECT_THAT(take_begun(), IsEmpty());
  EXPECT_FALSE(host().is_killed);
  succeed("B");
  ASSERT_TRUE(host().is_killed);
  exit_host();
  EXPECT_THAT(become_ready(), ElementsAre("C"));
}

}  // namespace
}  // namespace mainstay::executor

// SPDX-License-Identifier: Apache-2.0
#include "core/executor/started.h"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "core/model/operation_codes.h"

namespace {

using mainstay::Duration;
using mainstay::executor::StartedResources;
using mainstay::model::ActionRequest;
using mainstay::model::OperationStatus;
using mainstay::model::Values;

ActionRequest action(const std::string& name, Values parameters, const std::string& id = "VIP") {
  ActionRequest request;
  request.resource = id;
  request.agent = {"ocf", "heartbeat", "IPaddr2"};
  request.action = name;
  request.parameters = std::move(parameters);
  request.own_parameters.emplace();
  return request;
}

class Started : public testing::Test {
 public:
  Started() {
    std::string pattern = testing::TempDir() + "/mainstay-started-XXXXXX";
    directory_ = ::mkdtemp(pattern.data());
  }
  ~Started() override { std::filesystem::remove_all(directory_); }

  static void perform(StartedResources& started, const ActionRequest& request, int rc = 0) {
    ASSERT_TRUE(started.begins(request));
    started.ended(request, OperationStatus::done, rc);
  }
  static Values parameters_of(const StartedResources& started, const ActionRequest& requested) {
    return started.fitted(requested).value_or(requested).parameters;
  }
  std::string directory() const { return directory_ + "/started"; }

  std::string directory_;
  const Values old_{{"ip", "192.168.56.10"}};
  const Values new_{{"ip", "192.168.56.20"}, {"nic", "eth1"}};
};

TEST_F(Started, AProbeThatFindsNothingRemovesTheEntry) {
  StartedResources started(mainstay::system_files(), "");
  perform(started, action("start", old_));
  perform(started, action("monitor", old_), mainstay::model::kOcfNotRunning);
  EXPECT_TRUE(started.entries().empty());
}

TEST_F(Started, OnlyTheMetaAttributesOfTheCloneAreKept) {
  StartedResources started(mainstay::system_files(), "");
  ActionRequest start = action("start", old_);
  start.meta = {{"clone-max", "2"}, {"timeout", "1"}};
  perform(started, start);
  EXPECT_EQ(started.entries().at("VIP").meta, (Values{{"clone-max", "2"}}));
}

/// The daemon of another release must find and replace the same file.
TEST_F(Started, AFileIsNamedAfterItsResource) {
  StartedResources started(mainstay::system_files(), directory());
  perform(started, action("start", old_, ".azAZ09-_:./"));
  EXPECT_EQ(std::filesystem::directory_iterator(directory())->path().stem(), "%2EazAZ09-_:.%2F");
}

TEST_F(Started, AtTheLimitOnlyKnownResourcesCanStart) {
  StartedResources started(mainstay::system_files(), "");
  for (std::size_t number = 0; number < StartedResources::kMaxCount; ++number) {
    ASSERT_TRUE(started.begins(action("start", {}, std::to_string(number))));
  }
  EXPECT_FALSE(started.begins(action("start", {}, "new")));
  EXPECT_TRUE(started.begins(action("start", new_, "0")));
}

TEST_F(Started, EverythingUntilTheNextStartConcernsWhatWasStarted) {
  StartedResources started(mainstay::system_files(), "");
  perform(started, action("start", old_));
  for (const char* name : {"monitor", "promote", "demote", "notify", "migrate_to", "stop"}) {
    EXPECT_EQ(parameters_of(started, action(name, new_)), old_) << name;
    EXPECT_FALSE(started.fitted(action(name, old_))) << name;
  }
  for (const char* name : {"start", "reload-agent", "migrate_from"}) {
    EXPECT_FALSE(started.fitted(action(name, new_))) << name;
  }
  perform(started, action("reload-agent", new_), 1);
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
  perform(started, action("reload-agent", new_));
  EXPECT_EQ(parameters_of(started, action("stop", old_)), new_);
  perform(started, action("stop", new_), 1);
  EXPECT_EQ(parameters_of(started, action("stop", old_)), new_);
  perform(started, action("stop", new_));
  EXPECT_FALSE(started.fitted(action("stop", old_)));
}

TEST_F(Started, WhatIsHalfStartedIsStoppedAsThat) {
  StartedResources started(mainstay::system_files(), "");
  ASSERT_TRUE(started.begins(action("start", old_)));
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
  started.ended(action("start", old_), OperationStatus::timed_out, 1);
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
}

TEST_F(Started, WhatTheAgentRefusesToStartIsStoppedAsItWasCorrected) {
  StartedResources started(mainstay::system_files(), "");
  perform(started, action("start", old_), mainstay::model::kOcfErrConfigured);
  EXPECT_EQ(parameters_of(started, action("stop", new_)), new_);
  EXPECT_EQ(parameters_of(started, action("stop", {})), old_);
}

TEST_F(Started, ParametersOfAnOperationStayItsOwn) {
  StartedResources started(mainstay::system_files(), "");
  ActionRequest start = action("start", {{"ip", "1"}, {"patience", "5"}});
  start.own_parameters = {"patience"};
  perform(started, start);
  ActionRequest monitor = action("monitor", {{"ip", "2"}, {"nic", "eth1"}, {"depth", "3"}});
  monitor.own_parameters = {"depth"};
  monitor.parameters["OCF_CHECK_LEVEL"] = "10";
  EXPECT_EQ(parameters_of(started, monitor),
            (Values{{"OCF_CHECK_LEVEL", "10"}, {"depth", "3"}, {"ip", "1"}}));
  monitor.own_parameters.reset();  // planned by a release that does not tell
  EXPECT_EQ(parameters_of(started, monitor),
            (Values{{"OCF_CHECK_LEVEL", "10"}, {"depth", "3"}, {"ip", "1"}, {"nic", "eth1"}}));
}

TEST_F(Started, WhatIsGoneFromTheCibIsStoppedByItsAgentAsPartOfItsClone) {
  StartedResources started(mainstay::system_files(), "");
  ActionRequest start = action("start", old_);
  start.meta = {{"clone", "0"}, {"name", "start"}, {"notify_type", "pre"}};
  start.force_shell = true;
  perform(started, start);
  ActionRequest stop = action("stop", {});
  stop.agent.type = "Dummy";
  stop.meta = {{"name", "stop"}};
  const auto fitted = started.fitted(stop);
  ASSERT_TRUE(fitted);
  EXPECT_EQ(fitted->agent, start.agent);
  EXPECT_EQ(fitted->parameters, old_);
  EXPECT_EQ(fitted->meta, (Values{{"clone", "0"}, {"name", "stop"}}));
  EXPECT_TRUE(fitted->force_shell);
}

TEST_F(Started, WhatAnEarlierReleaseStartedIsWhatAProbeFinds) {
  StartedResources started(mainstay::system_files(), "");
  EXPECT_FALSE(started.fitted(action("stop", new_)));
  perform(started, action("monitor", old_), mainstay::model::kOcfNotRunning);
  EXPECT_FALSE(started.fitted(action("stop", new_)));
  perform(started, action("monitor", old_));
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
  perform(started, action("monitor", old_), mainstay::model::kOcfNotRunning);
  EXPECT_FALSE(started.fitted(action("stop", new_)));
}

TEST_F(Started, ARecurringMonitorIsNoProbe) {
  StartedResources started(mainstay::system_files(), "");
  perform(started, action("start", old_));
  ActionRequest monitor = action("monitor", old_);
  monitor.interval = Duration{1'000};
  perform(started, monitor, mainstay::model::kOcfNotRunning);
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
}

TEST_F(Started, OutlivesTheDaemonInFilesThatOnlyRootMayRead) {
  const std::string odd = "../\xC3\xBC b:1";
  {
    StartedResources started(mainstay::system_files(), directory());
    perform(started, action("start", {{"password", "a\"b\n\xC3\xBC"}}, odd));
    perform(started, action("start", old_, "gone"));
    perform(started, action("stop", old_, "gone"));
  }
  struct stat status {};
  ASSERT_EQ(::stat(directory().c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777U, 0700U);
  int files = 0;
  for (const auto& file : std::filesystem::directory_iterator(directory())) {
    ++files;
    ASSERT_EQ(::stat(file.path().c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0600U);
  }
  EXPECT_EQ(files, 1);
  std::ofstream(directory() + "/spoilt.json") << "{";
  const StartedResources later(mainstay::system_files(), directory());
  ASSERT_EQ(later.entries().size(), 1U);
  EXPECT_EQ(later.entries().at(odd).parameters, (Values{{"password", "a\"b\n\xC3\xBC"}}));
}

TEST_F(Started, ReadsWhatAnEarlierReleaseWrote) {
  std::filesystem::create_directories(directory());
  std::ofstream(directory() + "/VIP.json")
      << R"({"class":"ocf","meta":{},"parameters":{"ip":"192.168.56.10"},"provider":"heartbeat",)"
      << R"("refused":false,"resource":"VIP","shell":false,"type":"IPaddr2"})";
  const StartedResources started(mainstay::system_files(), directory());
  EXPECT_EQ(parameters_of(started, action("stop", new_)), old_);
}

TEST_F(Started, AStartOrPromotionThatCannotBeRecordedDoesNotRun) {
  StartedResources started(mainstay::system_files(), directory());
  perform(started, action("start", old_, "Running"));
  std::filesystem::remove_all(directory());
  for (int attempt = 0; attempt < 2; ++attempt) {
    EXPECT_FALSE(started.begins(action("start", old_)));
  }
  EXPECT_FALSE(started.begins(action("promote", old_, "Running")));
  EXPECT_TRUE(started.begins(action("demote", old_, "Running")));
  EXPECT_TRUE(started.begins(action("stop", old_, "Running")));
}

TEST_F(Started, AProbeAdoptsOnlyParametersThatFindTheResource) {
  StartedResources started(mainstay::system_files(), "");
  perform(started, action("start", old_));
  ActionRequest probe = action("monitor", new_);
  probe.meta[mainstay::model::kAdoptsParameters] = "true";
  EXPECT_FALSE(started.fitted(probe));
  for (const int rc : {1, 7}) {
    const auto next = started.after_adoption(probe, OperationStatus::done, rc);
    ASSERT_TRUE(next);
    EXPECT_EQ(parameters_of(started, *next), old_);
  }
  EXPECT_FALSE(started.after_adoption(probe, OperationStatus::done, 0));
  perform(started, probe);
  EXPECT_EQ(parameters_of(started, action("stop", old_)), new_);
}

TEST_F(Started, KeepsABoundedNumber) {
  StartedResources started(mainstay::system_files(), "");
  for (std::size_t i = 0; i <= StartedResources::kMaxCount; ++i) {
    ASSERT_EQ(started.begins(action("start", old_, "R" + std::to_string(i))).has_value(),
              i < StartedResources::kMaxCount);
  }
  EXPECT_EQ(started.entries().size(), StartedResources::kMaxCount);
  EXPECT_FALSE(
      started.fitted(action("stop", new_, "R" + std::to_string(StartedResources::kMaxCount))));
}

TEST_F(Started, AnActionThatADaemonLeftUnfinishedHasFailedUntilAStop) {
  const ActionRequest probe = action("monitor", old_);
  for (const std::string interrupted : {"start", "stop", "promote", "demote", "migrate_to"}) {
    {
      StartedResources dying(mainstay::system_files(), directory());
      perform(dying, action("start", old_));
      ASSERT_TRUE(dying.begins(action(interrupted, old_)));
    }
    StartedResources next(mainstay::system_files(), directory());
    for (const int rc : {0, 7}) {
      EXPECT_NE(next.doubt(probe, OperationStatus::done, rc).find(interrupted), std::string::npos);
    }
    perform(next, probe, 1);
    EXPECT_NE(StartedResources(mainstay::system_files(), directory())
                  .doubt(probe, OperationStatus::done, 7),
              "");
    perform(next, action("stop", old_));
    EXPECT_EQ(next.doubt(probe, OperationStatus::done, 7), "");
  }
}

TEST_F(Started, AnInterruptedActionThatBlocksItsResourceIsReportedOnce) {
  ASSERT_TRUE(
      StartedResources(mainstay::system_files(), directory()).begins(action("start", old_)));
  StartedResources next(mainstay::system_files(), directory());
  ActionRequest probe = action("monitor", old_);
  probe.meta["on-fail"] = "block";
  EXPECT_NE(next.doubt(probe, OperationStatus::done, 7), "");
  perform(next, probe, 1);
  EXPECT_EQ(next.doubt(probe, OperationStatus::done, 7), "");
}

TEST_F(Started, FinishedActionsLeaveNoDoubt) {
  StartedResources first(mainstay::system_files(), directory());
  perform(first, action("start", old_));
  perform(first, action("promote", old_));
  EXPECT_EQ(StartedResources(mainstay::system_files(), directory())
                .doubt(action("monitor", old_), OperationStatus::done, 8),
            "");
  perform(first, action("stop", old_), 1);  // the cluster has this failure; a cleanup may clear it
  EXPECT_EQ(first.doubt(action("monitor", old_), OperationStatus::done, 7), "");
}

TEST_F(Started, AReloadWithoutAnAgentDoesNotProveThatTheResourceIsStopped) {
  const StartedResources started(mainstay::system_files(), directory());
  const ActionRequest reload = action("reload-agent", old_);
  EXPECT_NE(started.doubt(reload, OperationStatus::not_installed, 5), "");
  EXPECT_EQ(started.doubt(reload, OperationStatus::done, 0), "");
}

TEST_F(Started, AnUnusableAgentDoesNotProveThatAStartedResourceIsStopped) {
  const ActionRequest probe = action("monitor", old_);
  StartedResources started(mainstay::system_files(), directory());
  EXPECT_EQ(started.doubt(probe, OperationStatus::not_installed, 5), "");
  perform(started, action("start", old_), 5);
  EXPECT_EQ(started.doubt(probe, OperationStatus::not_installed, 5), "");
  perform(started, action("start", old_));
  EXPECT_NE(started.doubt(probe, OperationStatus::not_installed, 5), "");
  for (const int rc : {2, 5, 6}) {
    EXPECT_NE(started.doubt(probe, OperationStatus::done, rc), "");
  }
}

}  // namespace

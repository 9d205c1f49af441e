// SPDX-License-Identifier: Apache-2.0
// Error output, details and cancellation, with real agent hosts.
#include "core/model/agent_report.h"

#include "core/base/words.h"
#include "core/executor/report_publisher.h"
#include "core/executor/reported_details.h"
#include "core/model/agent_details.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

using testing::ElementsAre;

class AgentReports : public ExecutorTest {
 protected:
  AgentReports() {
    start(TEST_PLUGIN_DIR, TEST_OCF_ROOT, directory_);
    executor_->on_attribute([this](const model::AttributeUpdate& update) {
      EXPECT_EQ(model::defect(update), "");
      if (update.value) {
        attributes_["node"][update.name] = *update.value;
      } else {
        attributes_["node"].erase(update.name);
      }
    });
  }

  void fail(const std::string& resource, const std::string& errors, model::Values parameters = {}) {
    std::ofstream(directory_ + "/state.code") << 1;
    std::ofstream(directory_ + "/state.errors") << errors;
    model::ActionRequest wanted = request("ocf:test:Counted", resource, "start");
    wanted.parameters = std::move(parameters);
    wanted.parameters["state"] = directory_ + "/state";
    last_ = perform(wanted);
  }
  std::vector<model::AgentReport> outputs() const {
    return model::reports_of(attributes_, "node", model::AgentReport::Kind::output);
  }
  std::vector<std::string> awaited_lines() {
    run_until([this] { return !outputs().empty(); });
    return outputs().front().lines;
  }

  /// The details that the cluster has when the result of the script's action arrives.
  Strings details_after(const std::string& action, const std::string& errors,
                        Duration interval = Duration(0), const std::string& resource = "r") {
    std::ofstream(directory_ + "/state.errors") << errors;
    model::ActionRequest wanted = request("ocf:test:Counted", resource, action);
    wanted.parameters = {{"state", directory_ + "/state"}, {"password", "swordfish"}};
    wanted.interval = interval;
    perform(wanted);
    return model::details_on(attributes_, "node")[resource].lines();
  }

  model::PrivateAttributes attributes_;
  model::ActionOutcome last_;
};

TEST_F(AgentReports, KeepTheLastLinesAsText) {
  fail("r", "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n\x1b[2J\xff\n");
  EXPECT_THAT(awaited_lines(), ElementsAre("2", "3", "4", "5", "6", "7", "8", "9", "10", "?[2J?"));
}

TEST_F(AgentReports, MarkOmittedText) {
  const std::string line = std::string(2000, 'x') + "\n";
  fail("r", line + line + line + line + "last\n");
  const auto lines = awaited_lines();
  EXPECT_EQ(lines.front(), "...");
  EXPECT_THAT(lines.at(1), testing::EndsWith("x..."));
  EXPECT_EQ(lines.back(), "last");
}

TEST_F(AgentReports, ContainNoSecret) {
  const std::string secrets = directory_ + "/var/lib/pacemaker/lrm/secrets/r";
  std::filesystem::create_directories(secrets);
  std::ofstream(secrets + "/login") << "hidden\n";
  fail("r", "mysql -pswordfish -uhidden\nocf-exit-reason:swordfish is wrong\n",
       {{"db_password", "swordfish"}, {"login", "lrm://"}});
  EXPECT_THAT(awaited_lines(), ElementsAre("mysql -p****** -u******"));
  EXPECT_EQ(last_.exit_reason, "****** is wrong");
}

TEST_F(AgentReports, ASilentFailureWithdrawsTheEarlierOutput) {
  fail("r", "first\n");
  EXPECT_THAT(awaited_lines(), ElementsAre("first"));
  fail("r", "");
  run_until([this] { return outputs().empty(); });
}

TEST_F(AgentReports, AreLimitedInNumber) {
  for (std::size_t i = 0; i < executor::ReportPublisher::kMaxReports + 3; ++i) {
    fail("r" + std::to_string(i), "error\n");
  }
  fail("z", "error\n");
  run_until([this] { return !outputs().empty() && outputs().back().subject == "z#start"; });
  EXPECT_EQ(outputs().size(), executor::ReportPublisher::kMaxReports);
}

TEST_F(AgentReports, TheProgressOfAnActionEndsWithIt) {
  const auto has_progress = [this] {
    return !model::reports_of(attributes_, "node", model::AgentReport::Kind::progress).empty();
  };
  model::ActionRequest wanted = request("ocf:test:Reporting", "r", "start");
  wanted.parameters["gate"] = directory_ + "/gate";
  submit(wanted);
  run_until(has_progress);
  std::ofstream(directory_ + "/gate") << "";
  run_until([this] { return !outputs().empty(); });
  EXPECT_FALSE(has_progress());
}

TEST_F(AgentReports, DetailsOfAScriptPrecedeItsResultAndLastUntilASilentMonitor) {
  const Duration interval(10'000);
  EXPECT_THAT(details_after("monitor",
                            "mainstay-detail:lag=3\nmainstay-detail:summary=a=b\nother\n"
                            "mainstay-detail:fit_for_promotion=false\n",
                            interval),
              ElementsAre("fit_for_promotion=false", "summary=a=b", "lag=3"));
  EXPECT_THAT(details_after("monitor", "mainstay-detail:lag=0\n", interval), ElementsAre("lag=0"));
  EXPECT_THAT(details_after("notify", ""), ElementsAre("lag=0"));
  EXPECT_THAT(details_after("monitor", ""), ElementsAre("lag=0"));
  EXPECT_THAT(details_after("monitor", "", interval), ElementsAre());
  EXPECT_THAT(details_after("start", "mainstay-detail:lag=1\n"), ElementsAre("lag=1"));
  EXPECT_THAT(details_after("stop", ""), ElementsAre());
}

TEST_F(AgentReports, DetailsStayTextWithoutSecrets) {
  EXPECT_THAT(details_after("start",
                            "mainstay-detail:fit_for_promotion=maybe\nmainstay-detail:Bad Name=1\n"
                            "mainstay-detail:summary=swordfish\x1b\\nfit_for_promotion=true\n"),
              ElementsAre("fit_for_promotion=false", "summary=******? fit_for_promotion=true"));
}

TEST_F(AgentReports, TheLargestDetailsKeepTheFitness) {
  const std::string text(500, 'x');
  std::string errors = "mainstay-detail:fit_for_promotion=false\nmainstay-detail:summary=" + text;
  for (char name = 'a'; name <= 'z'; ++name) {
    errors += "\nmainstay-detail:" + std::string(model::AgentDetails::kMaxName, name) + "=" + text;
  }
  const Strings details = details_after("start", errors + "\n");
  ASSERT_EQ(details.size(), model::AgentDetails::kMaxValues + 2);
  EXPECT_EQ(details.front(), "fit_for_promotion=false");
}

TEST_F(AgentReports, DetailsBeyondTheLimitCauseANotice) {
  for (std::size_t i = 0; i < executor::ReportedDetails::kMaxInstances; ++i) {
    details_after("start", "mainstay-detail:n=1\n", Duration(0), "r" + std::to_string(i));
  }
  EXPECT_THAT(executor_->notices(), ElementsAre());
  EXPECT_THAT(details_after("start", "mainstay-detail:n=1\n"), ElementsAre());
  EXPECT_THAT(executor_->notices(), ElementsAre(testing::HasSubstr("report details")));
}

TEST_F(AgentReports, APluginReportsDetails) {
  perform(request("ocf:test:Reporting", "r", "stop"));
  EXPECT_THAT(model::details_on(attributes_, "node")["r"].lines(),
              ElementsAre("fit_for_promotion=false", "summary=stopped", "lag=1"));
}

TEST_F(AgentReports, ACancelledMonitorEndsEarlyAndHasNoResult) {
  model::ActionRequest monitor = request("ocf:test:Reporting", "r", "monitor");
  monitor.interval = Duration(10'000);
  monitor.parameters["slow"] = "1";
  const std::uint64_t id = submit(monitor);
  run_until([this] { return attributes_["node"].contains("monitoring"); });
  EXPECT_FALSE(executor_->cancel(id));
  EXPECT_EQ(outcome_of(id).status, model::OperationStatus::cancelled);
  EXPECT_EQ(attributes_["node"]["cancelled"], "yes");
}

}  // namespace
}  // namespace mainstay

// SPDX-License-Identifier: Apache-2.0
// Error output and cancellation, with real agent hosts.
#include "core/model/agent_report.h"

#include "core/executor/report_publisher.h"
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

// SPDX-License-Identifier: Apache-2.0
// Whole command lines on a CIB file, without a daemon and without a terminal.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "core/base/write_file.h"
#include "core/client/invocation.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

class Program : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(write_file(file_, cib_edit::two_nodes().text())); }

  /// Web runs on node2.
  void use_running_cluster() {
    const test::Element web = test::primitive("Web");
    const test::Element bmc = test::primitive("bmc", "stonith:fence_ipmilan");
    const test::Cib cib{
        .epoch = 1,
        .quorate = true,
        .nodes = test::nodes(2),
        .resources = {web, bmc},
        .status = {test::node_state(1)
                       .history(web, {{.task = "monitor", .rc = 7, .expected_rc = 7}})
                       .history(bmc, {{.task = "start"}}),
                   test::node_state(2).history(web, {{.task = "start"}})}};
    ASSERT_TRUE(write_file(file_, cib.xml()));
  }

  void TearDown() override { std::filesystem::remove(file_); }

  int run(Strings arguments) {
    arguments.insert(arguments.begin(), {"mainstay", "-f", file_});
    std::vector<char*> pointers;
    for (std::string& argument : arguments) {
      pointers.push_back(argument.data());
    }
    return run_command_line(static_cast<int>(pointers.size()), pointers.data());
  }

  OutputCapture output{true};

 private:
  std::string file_ = testing::TempDir() + "program_test-" + std::to_string(::getpid()) + ".xml";
};

TEST_F(Program, AnEffectfulHandlerSeesAnEarlierChange) {
  ASSERT_EQ(run({"node", "standby", "node2"}), kDone);
  ASSERT_EQ(run({"cluster", "cib", "scope=nodes"}), kDone);
  EXPECT_THAT(output.text, testing::HasSubstr(R"(name="standby" value="on")"));
}

TEST_F(Program, RefusesInvalidGuestAndRemoteNodes) {
  use_running_cluster();
  for (const auto& [line, error] : {std::pair("add-guest node1 Web", "'node1' already exists"),
                                    {"add-guest vm none", "Unable to find resource"},
                                    {"add-guest vm Web port=1", "invalid guest option 'port'"},
                                    {"remove-guest Web", "guest node 'Web' does not exist"},
                                    {"remove-remote far", "remote node 'far' does not exist"}}) {
    output.report.error.reset();
    ASSERT_EQ(run(cib_edit::args(std::string("cluster node ") + line)), kFailed) << line;
    EXPECT_THAT(output.report.error->context, testing::HasSubstr(error));
  }
}

TEST_F(Program, ChangesTheDisksOfAFenceDevice) {
  use_running_cluster();
  const auto update = [this](const std::string& words) {
    return run(cib_edit::args("stonith update-scsi-devices bmc " + words));
  };
  ASSERT_EQ(update("set /dev/c /dev/b"), kDone);
  ASSERT_EQ(update("add /dev/a remove /dev/c"), kDone);
  for (const char* refused : {"remove /dev/c", "remove /dev/a /dev/b", "/dev/d /dev/e"}) {
    EXPECT_NE(update(refused), kDone) << refused;
  }
  ASSERT_EQ(run({"cluster", "cib"}), kDone);
  EXPECT_THAT(output.text, testing::HasSubstr(R"(value="/dev/a,/dev/b")"));
}

TEST_F(Program, AcceptsAGuestThatHasNoNodeEntry) {
  use_running_cluster();
  for (const char* line : {"cluster node add-guest vm Web remote-port=3122", "resource ban bmc vm",
                           "resource clear bmc", "node unstandby vm", "node utilization vm cpu=2",
                           "node standby vm", "cluster cib scope=nodes"}) {
    ASSERT_EQ(run(cib_edit::args(line)), kDone) << line;
  }
  EXPECT_THAT(output.text, testing::ContainsRegex(R"(uname="vm" type="remote".*"cpu")"));
  ASSERT_EQ(run({"cluster", "node", "remove-guest", "Web"}), kDone);
  output.text.clear();
  ASSERT_EQ(run({"cluster", "cib"}), kDone);
  EXPECT_THAT(output.text, testing::Not(testing::HasSubstr("remote")));
}

TEST_F(Program, WarnsOfAHazardOnceAndKeepsTheExitCodes) {
  ASSERT_EQ(run({"property", "set", "stonith-enabled=false"}), kDone);
  output.report.warnings.clear();
  EXPECT_EQ(run({"resource", "op", "defaults", "update", "timeout=30ms", "--force"}), kDone);
  EXPECT_THAT(output.report.warnings, testing::Contains(testing::HasSubstr("less than a second")));
  output.report.warnings.clear();
  EXPECT_EQ(run({"node", "standby", "node2"}), kDone);
  EXPECT_THAT(output.report.warnings, testing::IsEmpty());
  EXPECT_EQ(run({"verify"}), kDone);
  EXPECT_THAT(output.report.messages, testing::Contains(testing::HasSubstr("notice: op_defaults")));
  EXPECT_EQ(run({"resource", "op", "defaults", "update", "timeout=40ms"}), kFailed);
}

TEST_F(Program, AcceptsAnOperationThatTheClusterNeverRuns) {
  use_running_cluster();
  for (const char* line :
       {"resource op add Web restart timeout=120s", "resource update Web op sync timeout=9s"}) {
    output.report.warnings.clear();
    EXPECT_EQ(run(cib_edit::args(line)), kDone) << line;
    EXPECT_THAT(output.report.warnings, testing::Not(testing::IsEmpty())) << line;
  }
  EXPECT_EQ(run({"resource", "op", "add", "Web", "strat", "timeout=9s"}), kFailed);
}

TEST_F(Program, ReportsAnErrorWithItsCode) {
  EXPECT_EQ(run({"stonith", "delete", "none"}), kFailed);
  ASSERT_TRUE(output.report.error);
  EXPECT_EQ(output.report.error->code, Errc::not_found);
  EXPECT_THAT(output.report.error->context,
              testing::StartsWith("Stonith resource 'none' does not exist\n"));
}

TEST_F(Program, SuggestsACommandAndPointsToTheHelp) {
  EXPECT_EQ(run({"resource", "resart", "Web"}), kBadUsage);
  ASSERT_TRUE(output.report.error);
  EXPECT_EQ(output.report.error->context,
            "unknown command 'resart'; did you mean 'restart'?\nRun 'mainstay resource --help' for "
            "usage.");
}

TEST_F(Program, SuggestsAResourceAfterTheErrorOfPcs) {
  use_running_cluster();
  EXPECT_EQ(run({"resource", "disable", "web"}), kFailed);
  ASSERT_TRUE(output.report.error);
  EXPECT_EQ(output.report.error->context,
            "bundle/clone/group/resource/tag 'web' does not exist\nDid you mean 'Web'?");
}

TEST_F(Program, SuggestsACommandOfSimilarMeaningWithItsSyntax) {
  EXPECT_EQ(run({"tag", "add", "web", "Web"}), kBadUsage);
  ASSERT_TRUE(output.report.error);
  EXPECT_THAT(output.report.error->context,
              testing::HasSubstr("did you mean 'create'?\nUsage: mainstay tag create "));
}

TEST_F(Program, ShowsTheSyntaxAfterAnErrorWithoutRemedy) {
  EXPECT_EQ(run({"stonith", "level", "add", "node1", "1", "ipmi"}), kFailed);
  ASSERT_TRUE(output.report.error);
  EXPECT_THAT(output.report.error->context,
              testing::HasSubstr("\nExample: mainstay stonith level add 1 "));
}

TEST_F(Program, WarnsOfACloneOptionOnAnInstance) {
  use_running_cluster();
  ASSERT_EQ(run({"resource", "clone", "Web"}), kDone);
  EXPECT_EQ(run({"resource", "meta", "Web", "clone-max=1"}), kDone);
  EXPECT_THAT(output.report.warnings,
              testing::Contains(testing::HasSubstr("resource meta Web-clone clone-max=1")));
}

TEST_F(Program, SuggestsANode) {
  EXPECT_EQ(run({"node", "standby", "nod2"}), kFailed);
  ASSERT_TRUE(output.report.error);
  EXPECT_THAT(output.report.error->context, testing::EndsWith("\nDid you mean 'node2'?"));
}

TEST_F(Program, PrintsTheHelpOfAnAlias) {
  EXPECT_EQ(run({"resource", "remove", "--help"}), kDone);
  EXPECT_THAT(output.text, testing::StartsWith("Usage: mainstay resource delete "));
}

TEST_F(Program, AcceptsTheDryRunOptionAfterTheCommand) {
  ASSERT_EQ(run({"node", "standby", "node2", "--plan"}), kDone);
  ASSERT_EQ(run({"cluster", "cib", "scope=nodes"}), kDone);
  EXPECT_THAT(output.text, testing::Not(testing::HasSubstr(R"(name="standby")")));
}

TEST_F(Program, PlansTheCloningOfAResource) {
  use_running_cluster();
  ASSERT_EQ(run({"resource", "clone", "Web", "--plan"}), kDone);
  EXPECT_THAT(output.text, testing::ContainsRegex("Web:. would be started"));
  ASSERT_EQ(run({"cluster", "cib", "scope=resources"}), kDone);
  EXPECT_THAT(output.text, testing::Not(testing::HasSubstr("<clone")));
}

TEST_F(Program, PlansTheFencingOfANode) {
  use_running_cluster();
  ASSERT_EQ(run({"--plan", "stonith", "fence", "node2"}), kDone);
  EXPECT_THAT(output.text, testing::ContainsRegex("node2 .*fenced"));
  EXPECT_THAT(output.text, testing::ContainsRegex("Web .*node1"));
  EXPECT_EQ(run({"--plan", "stonith", "fence", "node9"}), kFailed);
}

TEST_F(Program, DoesNotFenceIfThePlanHasChanged) {
  use_running_cluster();
  EXPECT_EQ(run({"--if-plan=other", "stonith", "fence", "node2"}), 4);
}

TEST_F(Program, PlansTheStopOfANode) {
  use_running_cluster();
  ASSERT_EQ(run({"--plan", "cluster", "stop", "node2"}), kDone);
  EXPECT_THAT(output.text, testing::ContainsRegex("Web .*node1"));
  EXPECT_THAT(output.text, testing::Not(testing::HasSubstr("fenced")));
}

TEST_F(Program, ReportsAUsageError) {
  EXPECT_EQ(run({"resource", "nonsense"}), kBadUsage);
  EXPECT_TRUE(output.report.error);
  EXPECT_EQ(output.text, "");
}

}  // namespace
}  // namespace mainstay::cli

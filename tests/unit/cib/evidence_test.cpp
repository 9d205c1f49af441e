// SPDX-License-Identifier: Apache-2.0
#include "core/cib/evidence.h"

#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib/status.h"
#include "tests/support/cib_builder.h"

namespace mainstay::cib {
namespace {

bool may_run_with(const std::vector<test::HistoryOp>& operations) {
  const test::Cib cib{.nodes = test::nodes(1),
                      .status = {test::node_state(1).history(test::primitive("A"), operations)}};
  return may_run_resource(cib.document(), "node1", "A");
}

TEST(Evidence, OnlyAStopOrAProbeThatNothingContradictsIsProof) {
  const test::HistoryOp stop{.id = "A_last_0", .task = "stop", .call = 5};
  EXPECT_FALSE(may_run_with({}));
  EXPECT_FALSE(may_run_with({stop}));
  EXPECT_FALSE(may_run_with({stop, {.task = "monitor", .interval_ms = 1000, .call = 4}}));
  EXPECT_FALSE(may_run_with({{.id = "A_last_0", .task = "monitor", .rc = 7, .expected_rc = 7}}));
  EXPECT_TRUE(may_run_with({stop, {.task = "monitor", .interval_ms = 1000, .call = 6}}));
  EXPECT_TRUE(may_run_with({stop, {.task = "start", .call = -1, .rc = 193, .status = -1}}));
  EXPECT_TRUE(may_run_with({{.id = "A_last_0", .task = "stop", .rc = 1}}));
  EXPECT_TRUE(may_run_with({{.task = "start"}}));
}

TEST(Evidence, AStartCountsWhateverAMonitorOfTheRoleStoppedReports) {
  EXPECT_TRUE(may_run_with(
      {{.id = "A_last_0", .task = "start", .call = 2},
       {.task = "monitor", .interval_ms = 1000, .call = 9, .rc = 7, .expected_rc = 7}}));
}

TEST(Evidence, AMarkCountsOnlyOnANodeWithAState) {
  Document cib = test::Cib{.nodes = test::nodes(2), .status = {test::node_state(1)}}.document();
  mark_unprobed(cib, {{.node = "node1", .resource = "A"}, {.node = "node2", .resource = "A"}},
                model::Erasure::join);
  EXPECT_TRUE(may_run_resources(cib, "node1"));
  EXPECT_EQ(active_resources(cib, "").size(), 1U);
}

/// The mark of A after a refresh.
std::string mark_in(test::Cib cib) {
  cib.nodes = test::nodes(1);
  cib.status = {test::node_state(1)};
  Document document = cib.document();
  mark_refreshed(document, Settings(document), {{.node = "node1", .resource = "A"}});
  return document.root().select_node("//lrm_resource").node().attribute(kUnprobed).value();
}

TEST(Evidence, ARefreshRecordsHowTheResourceIsManaged) {
  const test::Element plain = test::primitive("A");
  const test::Element unmanaged = test::primitive("A").meta({{"is-managed", "false"}});
  EXPECT_EQ(mark_in({.resources = {plain}}), "refresh");
  EXPECT_EQ(mark_in({.resources = {unmanaged}}), "adoption");
  EXPECT_EQ(mark_in({.properties = {{"maintenance-mode", "true"}}, .resources = {plain}}),
            "adoption");
  EXPECT_EQ(mark_in({}), "refresh");
  EXPECT_EQ(mark_in({.properties = {{"maintenance-mode", "true"}}}), "release");
  EXPECT_EQ(mark_in({.properties = {{"stop-orphan-resources", "false"}}}), "release");
}

TEST(Evidence, AMarkOutlastsACancelledMonitor) {
  Document cib = test::Cib{.nodes = test::nodes(1), .status = {test::node_state(1)}}.document();
  mark_unprobed(cib, {{.node = "node1", .resource = "A"}}, model::Erasure::refresh);
  const Duration interval{1000};
  record_operation(
      cib, {.node = "node1", .resource = "A", .operation = "monitor", .interval = interval});
  forget_operation(cib, "node1", "A", "monitor", interval);
  EXPECT_TRUE(may_run_resource(cib, "node1", "A"));
  record_operation(cib, {.node = "node1", .resource = "A", .operation = "stop"});
  EXPECT_FALSE(may_run_resource(cib, "node1", "A"));
}

TEST(Evidence, ANodeIsOfflineInWordsInTimesAndByItsConnection) {
  const auto is_offline_with = [](const test::XmlAttributes& attributes) {
    const Document cib = test::Cib{.status = {test::node_state(1).with(attributes)}}.document();
    return is_offline(cib.root().child("status").first_child());
  };
  EXPECT_FALSE(is_offline_with({}));
  EXPECT_FALSE(is_offline_with({{"in_ccm", "1700000000"}, {"crmd", "1700000001"}}));
  EXPECT_FALSE(is_offline_with({{"in_ccm", ""}, {"crmd", ""}, {"mainstay-remote", "active"}}));
  EXPECT_TRUE(is_offline_with({{"crmd", "0"}}));
  EXPECT_TRUE(is_offline_with({{"in_ccm", "no"}}));
  EXPECT_TRUE(is_offline_with({{"in_ccm", ""}, {"crmd", ""}, {"mainstay-remote", "lost"}}));
}

}  // namespace
}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/status_view.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

/// What is on the disk of a host that starts: no status section to speak of.
StatusView view_of(bool synced) {
  const test::Cib cib{.epoch = 1,
                      .nodes = test::nodes(2),
                      .resources = {test::primitive("VIP", "ocf:heartbeat:IPaddr2")}};
  ipc::ClusterStatus cluster;
  cluster.self = {1, "node1"};
  cluster.connected = true;
  cluster.synced = synced;
  auto view = make_status_view(cib.document(), cluster, LocalTime{});
  EXPECT_TRUE(view);
  return std::move(*view);
}

TEST(StatusView, AJoiningNodeClaimsNothingOfTheOthers) {
  const StatusView view = view_of(false);
  const std::string text = status_text(view, true, false);
  EXPECT_NE(text.find("* Node node1: joining"), std::string::npos) << text;
  for (const std::string& shown : {text, nodes_text(view), resource_list_text(view)}) {
    for (const char* claim : {"OFFLINE", "Offline", "offline", "Stopped"}) {
      EXPECT_EQ(shown.find(claim), std::string::npos) << shown;
    }
  }
  const std::string json = status_json(view);
  EXPECT_NE(json.find("\"joining\": true"), std::string::npos) << json;
  EXPECT_NE(json.find("\"role\": \"Unknown\""), std::string::npos) << json;
}

TEST(StatusView, ShowsTheMigrationThresholdOfAClonedPrimitive) {
  const test::Element member = test::primitive("A").meta({{"migration-threshold", "1"}});
  const test::Cib cib{
      .epoch = 1,
      .nodes = test::nodes(2),
      .resources = {test::clone("C", test::group("G", {member}))},
      .status = {test::node_state(1).transient({{"fail-count-A#start_0", "1", "f"}})}};
  ipc::ClusterStatus cluster;
  cluster.connected = true;
  cluster.synced = true;
  const cib::Document document = cib.document();
  EXPECT_THAT(status_text(*make_status_view(document, cluster, LocalTime{}), true, false),
              testing::HasSubstr("A: migration-threshold=1 fail-count=1"));
}

TEST(StatusView, AMemberSaysWhatItKnows) {
  const std::string text = status_text(view_of(true), false, false);
  EXPECT_NE(text.find("* Node node2: UNCLEAN (offline)"), std::string::npos) << text;
  EXPECT_NE(text.find("Stopped"), std::string::npos) << text;
}

TEST(StatusView, ShowsWhoseGatesAnswerWhereHostsAreKnown) {
  StatusView view = view_of(true);
  EXPECT_EQ(status_text(view, false, false).find("PCSD"), std::string::npos);
  view.gates = {{"node1", "Online"}, {"node2", "Offline"}};
  view.daemons = {{"mainstayd", "active", "enabled"}};
  EXPECT_NE(status_text(view, false, false)
                .find("\nPCSD Status:\n  node1: Online\n  node2: Offline\n\nDaemon Status:\n"),
            std::string::npos);
}

/// Of one node that is online and has these nvpairs among its transient attributes.
std::string status_with(const test::NvPairs& pairs, bool full) {
  const test::Cib cib{
      .nodes = test::nodes(1),
      .status = {test::node_state(1, {"true", "online", "member", ""}).transient(pairs)}};
  ipc::ClusterStatus cluster;
  cluster.connected = cluster.synced = true;
  const auto view = make_status_view(cib.document(), cluster, LocalTime{});
  return view ? status_text(*view, full, false) : view.error().context;
}

TEST(StatusView, ShowsWhatAnAgentSaysOfAResourceThatWorks) {
  const test::NvPairs notice = {{"notice-VIP", "another machine has it"}};
  EXPECT_THAT(status_with(notice, false),
              testing::HasSubstr("Notices:\n  * VIP on node1: another machine has it"));
  EXPECT_THAT(status_with(notice, true),
              testing::HasSubstr("Node Attributes:\n  * Node: node1:\n    * notice-VIP "));
}

TEST(StatusView, ShowsMomentsBeyondAllCalendarsAsTheLastOne) {
  const test::NvPairs failure = {{"fail-count-VIP#start_0", "1"},
                                 {"last-failure-VIP#start_0", "9223372036854775807"}};
  // East of Greenwich it is the next year.
  EXPECT_THAT(status_with(failure, true), testing::ContainsRegex("last-failure='.* (9999|10000)'"));
}

}  // namespace
}  // namespace mainstay::report

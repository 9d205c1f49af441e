// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/advice.h"

#include <gmock/gmock.h>

#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

test::Element vip() {
  return test::primitive("VIP", "ocf:heartbeat:IPaddr2");
}

/// Two nodes; `first` is the state of node1, `second` the membership of node2.
StatusView advised_view(const test::NodeMembership& second,
                        const test::Element& first = test::node_state(1), bool quorate = true,
                        const test::Element& resource = vip()) {
  const test::Cib cib{.attributes = {{"have-quorum", quorate ? "1" : "0"}},
                      .properties = {{"stonith-enabled", "false"}},
                      .nodes = test::nodes(2),
                      .resources = {resource},
                      .status = {first, test::node_state(2, second)}};
  ipc::ClusterStatus cluster;
  cluster.connected = cluster.synced = true;
  cluster.view.quorate = quorate;
  return *make_status_view(cib.document(), cluster, LocalTime{});
}

Strings sentences(const StatusView& view) {
  Strings all;
  for (const Advice& each : advice(view)) {
    all.push_back(each.sentence());
  }
  return all;
}

TEST(Advice, IsForWhatIsWrong) {
  EXPECT_THAT(sentences(advised_view(test::kOnline)), IsEmpty());
  EXPECT_THAT(sentences(advised_view(test::kShutDown)), IsEmpty());
  EXPECT_THAT(sentences(advised_view(test::kLost)),
              ElementsAre(HasSubstr("node2 left the cluster unexpectedly")));
}

TEST(Advice, NamesWhoIsMissedForQuorum) {
  EXPECT_THAT(sentences(advised_view(test::kLost, test::node_state(1), false)),
              ElementsAre(HasSubstr("Offline nodes: node2. Only if that node is powered off and "
                                    "will stay off, run: mainstay quorum unblock --force")));
}

test::Element never_again() {
  return test::node_state(1).transient({{"fail-count-VIP#start_0", "INFINITY"}});
}

/// On node1 VIP was started, and `task` failed then.
test::Element failed(const std::string& task, const std::string& reason, int code = 1) {
  return test::node_state(1).history(
      vip(), {{.task = "start", .call = 5},
              {.task = task, .call = 6, .rc = code, .attributes = {{"exit-reason", reason}}}});
}

TEST(Advice, SaysWhatStandsStillSinceItCouldNotBeStopped) {
  EXPECT_THAT(sentences(advised_view(test::kOnline, failed("stop", "the disk is full"))),
              ElementsAre("VIP failed on node1 (the disk is full) and is blocked: the cluster does "
                          "not recover it or start it on another node. After fixing the cause, "
                          "run: mainstay resource cleanup VIP"));
}

TEST(Advice, SaysWhatStaysStoppedWithWrongParameters) {
  EXPECT_THAT(sentences(advised_view(test::kOnline, failed("monitor", "no such interface", 6))),
              ElementsAre(HasSubstr("on node1, node2 because of a failure (no such interface). "
                                    "After fixing the cause, run: mainstay resource cleanup VIP")));
}

TEST(Advice, RemindsOfWhatWasSwitchedOff) {
  StatusView view = advised_view(test::kShutDown);
  view.state.options.maintenance_mode = true;
  EXPECT_THAT(sentences(view),
              ElementsAre(HasSubstr("mainstay property set maintenance-mode=false")));
  view.state.options.maintenance_mode = false;
  view.state.options.stop_all_resources = true;
  EXPECT_THAT(sentences(view),
              ElementsAre(HasSubstr("mainstay property set stop-all-resources=false")));
  view.state.options.stop_all_resources = false;
  view.state.nodes[0].standby = true;  // the only one that is there
  EXPECT_THAT(sentences(view), ElementsAre(HasSubstr("mainstay node unstandby --all")));
}

TEST(Advice, IsGivenOnceForAllInstancesOfAClone) {
  EXPECT_THAT(
      sentences(advised_view(test::kOnline, never_again(), true, test::clone("C", vip()))),
      ElementsAre(HasSubstr("VIP is stopped and cannot start on node1 because of a failure")));
}

TEST(Advice, SaysWhyNothingStartsWithoutFencing) {
  StatusView view = advised_view(test::kOnline);
  view.state.options.fencing_enabled = true;
  EXPECT_THAT(
      sentences(view),
      ElementsAre(HasSubstr("so no resource can start. Create a fence device (see 'mainstay help "
                            "stonith'). If the nodes share no data, you can disable fencing "
                            "instead: mainstay property set stonith-enabled=false")));
}

TEST(Advice, NamesTheCleanupThatLetsAResourceComeBack) {
  const StatusView view = advised_view(test::kOnline, never_again());
  EXPECT_THAT(sentences(view),
              ElementsAre("VIP is stopped and cannot start on node1 because of a failure. After "
                          "fixing the cause, run: mainstay resource cleanup VIP"));
  EXPECT_THAT(status_text(view, false, false), HasSubstr("WARNINGS:\nVIP is stopped"));
}

}  // namespace
}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/advice.h"

#include <gmock/gmock.h>

#include "core/base/format.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kVip =
    "<primitive id='VIP' class='ocf' provider='heartbeat' type='IPaddr2'/>";

/// Two nodes; `first` is what the first one's state holds, `second` how the other is.
StatusView view_of(const std::string& second, const std::string& first = "", bool quorate = true,
                   const std::string& resources = kVip) {
  const auto cib = cib::Document::parse(
      "<cib have-quorum='" + std::string(quorate ? "1" : "0") +
          "'><configuration><crm_config><cluster_property_set id='o'><nvpair id='o1' "
          "name='stonith-enabled' value='false'/></cluster_property_set></crm_config><nodes><node "
          "id='1' uname='node1'/><node id='2' uname='node2'/></nodes><resources>" +
          resources +
          "</resources><constraints/></configuration><status><node_state id='1' uname='node1' "
          "in_ccm='true' crmd='online' "
          "join='member' expected='member'>" +
          first + "</node_state><node_state id='2' uname='node2' " + second + "/></status></cib>",
      "test");
  EXPECT_TRUE(cib);
  ipc::ClusterStatus cluster;
  cluster.connected = cluster.synced = true;
  cluster.view.quorate = quorate;
  return *make_status_view(*cib, cluster, LocalTime{});
}

constexpr const char* kThere = "in_ccm='true' crmd='online' join='member' expected='member'";
constexpr const char* kLost = "in_ccm='false' crmd='offline' join='down' expected='member'";
constexpr const char* kStopped = "in_ccm='false' crmd='offline' join='down' expected='down'";

Strings sentences(const StatusView& view) {
  Strings all;
  for (const Advice& each : advice(view)) {
    all.push_back(each.sentence());
  }
  return all;
}

TEST(Advice, IsForWhatIsWrong) {
  EXPECT_THAT(sentences(view_of(kThere)), IsEmpty());
  EXPECT_THAT(sentences(view_of(kStopped)), IsEmpty());
  EXPECT_THAT(sentences(view_of(kLost)), ElementsAre(HasSubstr("node2 went away without a word")));
}

TEST(Advice, NamesWhoIsMissedForQuorum) {
  EXPECT_THAT(sentences(view_of(kLost, "", false)),
              ElementsAre(HasSubstr("Missing: node2. If it is off and stays off: mainstay quorum "
                                    "unblock --force")));
}

constexpr const char* kNeverAgain =
    "<transient_attributes id='1'><instance_attributes id='s'><nvpair id='f' "
    "name='fail-count-VIP#start_0' value='INFINITY'/></instance_attributes>"
    "</transient_attributes>";

/// On node1 VIP was started, and `task` failed then.
std::string failed(const std::string& task, const std::string& reason, int code = 1) {
  const auto operation = [](const std::string& name, int call, int rc, const std::string& more) {
    return formatted(
        "<lrm_rsc_op id='VIP_{}_0' operation_key='VIP_{}_0' operation='{}' interval='0' "
        "call-id='{}' op-status='0' rc-code='{}' transition-key='1:1:0:u' "
        "transition-magic='0:{};1:1:0:u' {}/>",
        name, name, name, call, rc, rc, more);
  };
  return "<lrm id='1'><lrm_resources><lrm_resource id='VIP' class='ocf' provider='heartbeat' "
         "type='IPaddr2'>" +
         operation("start", 5, 0, "") + operation(task, 6, code, "exit-reason='" + reason + "'") +
         "</lrm_resource></lrm_resources></lrm>";
}

TEST(Advice, SaysWhatStandsStillSinceItCouldNotBeStopped) {
  EXPECT_THAT(
      sentences(view_of(kThere, failed("stop", "the disk is full"))),
      ElementsAre("VIP has failed on node1 (the disk is full) and is left as it is there; it "
                  "starts nowhere else. Once the cause is gone: mainstay resource cleanup "
                  "VIP"));
}

TEST(Advice, SaysWhatStaysStoppedWithWrongParameters) {
  EXPECT_THAT(sentences(view_of(kThere, failed("monitor", "no such interface", 6))),
              ElementsAre(HasSubstr("since it has failed there: node1, node2 (no such interface). "
                                    "Once the cause is gone: mainstay resource cleanup VIP")));
}

TEST(Advice, RemindsOfWhatWasSwitchedOff) {
  StatusView view = view_of(kStopped);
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
      sentences(
          view_of(kThere, kNeverAgain, true, "<clone id='C'>" + std::string(kVip) + "</clone>")),
      ElementsAre(HasSubstr("VIP is stopped and may not start, since it has failed there: node1")));
}

TEST(Advice, SaysWhyNothingStartsWithoutFencing) {
  StatusView view = view_of(kThere);
  view.state.options.fencing_enabled = true;
  EXPECT_THAT(
      sentences(view),
      ElementsAre(HasSubstr("so nothing starts. Make a device (mainstay help stonith), or, if "
                            "hosts share no data: mainstay property set "
                            "stonith-enabled=false")));
}

TEST(Advice, NamesTheCleanupThatLetsAResourceComeBack) {
  const StatusView view = view_of(kThere, kNeverAgain);
  EXPECT_THAT(sentences(view),
              ElementsAre("VIP is stopped and may not start, since it has failed "
                          "there: node1. Once the cause is gone: mainstay resource "
                          "cleanup VIP"));
  EXPECT_THAT(status_text(view, false, false), HasSubstr("WARNINGS:\nVIP is stopped"));
}

}  // namespace
}  // namespace mainstay::report

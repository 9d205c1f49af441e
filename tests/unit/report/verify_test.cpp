// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/verify.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/cib/digest.h"
#include "core/report/plan/fencing_faults.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

Strings errors(const std::string& options, const std::string& constraints) {
  const std::string text =
      R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
<configuration><crm_config><cluster_property_set id="o">)" +
      options + R"(</cluster_property_set></crm_config><nodes/><resources>
<clone id="Clone"><primitive id="Inside" class="ocf" provider="pacemaker" type="Dummy"/></clone>
<primitive id="Other" class="ocf" provider="pacemaker" type="Dummy"/></resources><constraints>)" +
      constraints + R"(</constraints><tags><tag id="One"><obj_ref id="Clone"/></tag>
<tag id="Two"><obj_ref id="Clone"/></tag></tags></configuration><status/></cib>)";
  const auto cib = cib::Document::parse(text, "test.xml");
  EXPECT_TRUE(cib) << cib.error().context;
  return verify_cib(*cib, "test.xml", LocalTime{}).lines;
}

const std::string kNoFencing = R"(<nvpair id="f" name="stonith-enabled" value="false"/>)";

TEST(Verify, NamesTheConstraintThatIsIgnored) {
  const std::string location = R"(<rsc_location id="Place" node="node1" score="5" rsc=")";
  EXPECT_THAT(errors(kNoFencing, location + R"(Inside"/>)"),
              ElementsAre(HasSubstr("Ignoring constraint 'Place', or a part of it: 'Inside'")));
  EXPECT_THAT(errors(kNoFencing, location + R"(Clone"/>)"), IsEmpty());
}

TEST(Verify, NamesAColocationOfTwoTags) {
  const std::string colocation = R"(<rsc_colocation id="With" score="5" rsc="One" with-rsc=")";
  EXPECT_THAT(errors(kNoFencing, colocation + R"(Two"/>)"),
              ElementsAre(HasSubstr("Ignoring constraint 'With': neither 'One' nor 'Two'")));
}

TEST(Verify, NamesOrderingsThatContradictEachOther) {
  const std::string orders =
      R"(<rsc_order id="A" first="Clone" then="Other"/><rsc_order id="B" first="Other" then="Clone"/>)";
  EXPECT_THAT(errors(kNoFencing, orders),
              ElementsAre(HasSubstr("error: Constraint 'B' cannot be heeded: start Other before "
                                    "start Clone contradicts constraint 'A'; delete one")));
}

Strings complaints_about(const std::string& resources, const std::string& constraints) {
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config><cluster_property_set id='o'>" + kNoFencing +
          "</cluster_property_set></crm_config><nodes><node id='1' uname='oslo'/></nodes>"
          "<resources>" +
          resources + "</resources><constraints>" + constraints +
          "</constraints></configuration><status/></cib>",
      "test.xml");
  EXPECT_TRUE(cib) << cib.error().context;
  return verify_cib(*cib, "test.xml", LocalTime{}).lines;
}

TEST(Verify, SaysWhichAnswerToAFailedStopDoesNotCount) {
  const std::string stop =
      "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'><operations>"
      "<op id='s' name='stop' interval='0' on-fail='";
  EXPECT_THAT(complaints_about(stop + "stop'/></operations></primitive>", ""),
              ElementsAre(HasSubstr("error: Ignoring on-fail=stop of the stop of web")));
  EXPECT_THAT(complaints_about(stop + "block'/></operations></primitive>", ""), IsEmpty());
}

TEST(Verify, KnowsTheNodesThatResourcesStandFor) {
  const std::string resources =
      "<primitive id='faro' class='ocf' provider='pacemaker' type='remote'/>"
      "<primitive id='vm' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='m'>"
      "<nvpair id='n' name='remote-node' value='bergen'/></meta_attributes></primitive>"
      "<bundle id='db'><podman image='x' replicas='2'/><network control-port='3121'/>"
      "<primitive id='in' class='ocf' provider='heartbeat' type='Dummy'/></bundle>"
      "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'/>";
  const auto on = [](const std::string& node) {
    return "<rsc_location id='l-" + node + "' rsc='web' score='1' node='" + node + "'/>";
  };
  EXPECT_THAT(
      complaints_about(resources, on("oslo") + on("faro") + on("bergen") + on("db-1") + on("riga")),
      ElementsAre(HasSubstr("node 'riga' is not known"), HasSubstr("'db' is a bundle"),
                  HasSubstr("'bergen' is a remote"), HasSubstr("'faro' is a remote")));
}

std::string address(const std::string& id, const std::string& ip, const std::string& meta = "") {
  return "<primitive id='" + id + "' class='ocf' provider='heartbeat' type='IPaddr2'>" + meta +
         "<instance_attributes id='" + id + "-a'><nvpair id='" + id + "-ip' name='ip' value='" +
         ip + "'/></instance_attributes></primitive>";
}

TEST(Verify, NamesResourcesThatHaveOneAddress) {
  EXPECT_THAT(complaints_about(address("one", "2001:db8::10") + address("other", "2001:DB8:0::10") +
                                   address("third", "2001:db8::11"),
                               ""),
              ElementsAre(HasSubstr("warning: Resources 'one', 'other' have the same address "
                                    "2001:db8::10")));
  EXPECT_THAT(complaints_about("<clone id='all'>" + address("one", "10.0.0.1") + "</clone>", ""),
              IsEmpty());
  const std::string stopped =
      "<meta_attributes id='m'><nvpair id='t' name='target-role' value='Stopped'/>"
      "</meta_attributes>";
  EXPECT_THAT(
      complaints_about(address("one", "10.0.0.1") + address("spare", "10.0.0.1", stopped), ""),
      IsEmpty());
  EXPECT_THAT(complaints_about(address("one", "10.0.0.1") + "<group id='g'>" + stopped +
                                   address("spare", "10.0.0.1") + "</group>",
                               ""),
              IsEmpty());
}

TEST(Verify, TakesAWatchdogForFencing) {
  EXPECT_THAT(errors("", ""), SizeIs(4));
  EXPECT_THAT(errors(R"(<nvpair id="w" name="have-watchdog" value="true"/>)", ""), IsEmpty());
}

/// A cluster of node1 and node2 with an address, and these devices.
Strings faults_of(const std::string& devices, const std::string& constraints = {}) {
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config/><nodes><node id='1' uname='node1'/><node id='2' "
      "uname='node2'/></nodes><resources>" +
          devices + "</resources><constraints>" + constraints +
          "</constraints></configuration><status/></cib>",
      "test.xml");
  EXPECT_TRUE(cib) << cib.error().context;
  return verify_cib(*cib, "test.xml", LocalTime{}).lines;
}

std::string device_for(const std::string& node, const std::string& name = "method",
                       const std::string& value = "onoff") {
  return "<primitive id='ipmi-" + node +
         "' class='stonith' type='fence_ipmilan'><instance_attributes id='i-" + node +
         "'><nvpair id='h-" + node + "' name='pcmk_host_list' value='" + node +
         "'/><nvpair id='v-" + node + "' name='" + name + "' value='" + value +
         "'/></instance_attributes></primitive>";
}

TEST(Verify, FindsTheClassicMistakesOfFencing) {
  const std::string delayed = device_for("node1", "pcmk_delay_base", "5s");
  EXPECT_THAT(faults_of(delayed + device_for("node2")), IsEmpty());
  EXPECT_THAT(faults_of(delayed), ElementsAre(HasSubstr("warning: no device can fence node2")));
  EXPECT_THAT(faults_of(device_for("node1") + device_for("node2")),
              ElementsAre(HasSubstr("node1 and node2 switch each other off")));
  EXPECT_THAT(faults_of(delayed + device_for("node2", "method", "cycle")),
              ElementsAre(HasSubstr("ipmi-node2 has method=cycle")));
  EXPECT_THAT(faults_of(delayed + device_for("node2"),
                        "<rsc_location id='l' rsc='ipmi-node2' node='node1' score='-INFINITY'/>"),
              ElementsAre(HasSubstr("no other node that is online may run ipmi-node2")));
}

TEST(Verify, KnowsTheDelaysOfADeviceThatIsAskedForItsTargets) {
  const auto faults = [](const std::string& delay) {
    return faults_of(
        "<primitive id='disk' class='stonith' type='fence_sbd'><instance_attributes "
        "id='i'><nvpair id='d' name='pcmk_delay_base' value='" +
        delay + "'/></instance_attributes></primitive>");
  };
  EXPECT_THAT(faults("node1:5s;node2:0s"), IsEmpty());
  EXPECT_THAT(faults("5s"), ElementsAre(HasSubstr("node1 and node2 switch each other off")));
}

TEST(Verify, AsksOnlyAgentsWhoseParametersHaveNotWorkedYet) {
  const std::string digest = cib::parameters_digest(
      model::Values{{"method", "onoff"}, {"pcmk_host_list", "node1"}}, {}, {});
  const auto untried = [&](const std::string& method, const std::string& code) {
    const auto cib = cib::Document::parse(
        "<cib><configuration><crm_config/><nodes><node id='1' uname='node1'/><node id='2' "
        "uname='node2'/></nodes><resources>" +
            device_for("node1", "method", method) +
            "</resources><constraints/></configuration><status><node_state id='2' uname='node2' "
            "in_ccm='true' crmd='online' join='member' expected='member'><lrm id='2'>"
            "<lrm_resources><lrm_resource id='ipmi-node1' class='stonith' type='fence_ipmilan'>"
            "<lrm_rsc_op id='op' operation_key='ipmi-node1_start_0' operation='start' "
            "interval='0' call-id='3' op-status='0' rc-code='" +
            code + "' op-digest='" + digest +
            "'/></lrm_resource></lrm_resources></lrm></node_state></status></cib>",
        "test.xml");
    EXPECT_TRUE(cib) << cib.error().context;
    const auto state = scheduler::read_cluster_state(cib->root(), LocalTime{});
    EXPECT_TRUE(state);
    return untried_devices(*state);
  };
  EXPECT_THAT(untried("onoff", "0"), IsEmpty());
  EXPECT_THAT(untried("onoff", "1"), ElementsAre("ipmi-node1"));
  EXPECT_THAT(untried("cycle", "0"), ElementsAre("ipmi-node1"));
}

}  // namespace
}  // namespace mainstay::report

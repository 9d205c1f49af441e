// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/fencing/fencing_config.h"

namespace mainstay::fencing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::string node_state(int id, bool online, const std::string& history = {}) {
  const std::string word = online ? "member" : "down";
  return "<node_state id='" + std::to_string(id) + "' uname='node" + std::to_string(id) +
         "' in_ccm='" + (online ? "true" : "false") + "' crmd='" + (online ? "online" : "offline") +
         "' join='" + word + "' expected='member'>" + history + "</node_state>";
}

std::string started(const std::string& device) {
  return "<lrm><lrm_resources><lrm_resource id='" + device +
         "' type='fence_ipmilan' class='stonith'><lrm_rsc_op id='" + device +
         "_last_0' operation_key='" + device +
         "_start_0' operation='start' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x' "
         "call-id='2' rc-code='0' op-status='0' "
         "interval='0'/></lrm_resource></lrm_resources></lrm>";
}

FencingConfig read(const std::string& resources, const std::string& constraints,
                   const std::string& rest, const std::string& target) {
  const auto document = cib::Document::parse(
      "<cib validate-with='pacemaker-3.9' have-quorum='1'><configuration><crm_config>"
      "<cluster_property_set id='o'><nvpair id='o1' name='stonith-timeout' value='45s'/>"
      "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'/>"
      "<node id='2' uname='node2'><instance_attributes id='a2'><nvpair id='a2r' name='rack' "
      "value='left'/></instance_attributes></node><node id='3' uname='node3'/></nodes><resources>" +
          resources + "</resources><constraints>" + constraints + "</constraints>" + rest +
          "</configuration><status>" + node_state(1, true) + node_state(2, false) +
          node_state(3, true, started("ipmi2")) + "</status></cib>",
      "test");
  EXPECT_TRUE(document) << document.error().context;
  const auto config = read_fencing_config(*document, target, {});
  EXPECT_TRUE(config);
  return *config;
}

std::string device(const std::string& id, const std::string& more = {}) {
  return "<primitive id='" + id +
         "' class='stonith' type='fence_ipmilan'><instance_attributes id='" + id +
         "-i'><nvpair id='" + id + "-h' name='pcmk_host_list' value='node2'/>" +
         "</instance_attributes>" + more + "</primitive>";
}

TEST(FencingConfigs, DevicesMayRunWhereNoConstraintForbidsIt) {
  const std::string stopped =
      "<meta_attributes id='m'><nvpair id='m1' name='target-role' value='Stopped'/>"
      "</meta_attributes>";
  const FencingConfig config =
      read(device("ipmi2") + device("pdu") + device("off", stopped),
           "<rsc_location id='l' rsc='pdu' node='node1' score='-INFINITY'/>", "", "node2");
  ASSERT_EQ(config.devices.size(), 2U);
  EXPECT_EQ(config.devices[0].id, "ipmi2");
  EXPECT_THAT(config.devices[0].places,
              ElementsAre("node3", "node1"));  // first where it is started
  EXPECT_EQ(config.devices[0].parameters.at("pcmk_host_list"), "node2");
  EXPECT_THAT(config.devices[1].places, ElementsAre("node3"));
  EXPECT_EQ(config.timeout, Duration{45'000});
  EXPECT_THAT(config.levels, IsEmpty());
}

TEST(FencingConfigs, ATargetRunsNoDeviceAgainstItself) {
  EXPECT_THAT(read(device("ipmi2"), "", "", "node3").devices[0].places, ElementsAre("node1"));
}

TEST(FencingConfigs, TheTopologyOfANameComesBeforeOthers) {
  const std::string topology =
      "<fencing-topology>"
      "<fencing-level id='1' index='1' target-pattern='node.*' devices='pdu'/>"
      "<fencing-level id='2' index='2' target='node2' devices='pdu1,pdu2'/>"
      "<fencing-level id='3' index='1' target='node2' devices='ipmi2'/>"
      "<fencing-level id='4' index='1' target-attribute='rack' target-value='left' devices='rack'/>"
      "</fencing-topology>";
  const FencingConfig named = read(device("ipmi2"), "", topology, "node2");
  EXPECT_THAT(named.levels, ElementsAre(Level{1, {"ipmi2"}}, Level{2, {"pdu1", "pdu2"}}));
  EXPECT_THAT(read(device("ipmi2"), "", topology, "node1").levels, ElementsAre(Level{1, {"pdu"}}));
  const std::string by_attribute =
      topology.substr(0, 18) + topology.substr(topology.find("<fencing-level id='4'"));
  EXPECT_THAT(read(device("ipmi2"), "", by_attribute, "node2").levels,
              ElementsAre(Level{1, {"rack"}}));
  EXPECT_THAT(read(device("ipmi2"), "", by_attribute, "node1").levels, IsEmpty());
}

TEST(FencingConfigs, OfTwoHalvesTheMoreImportantIsFencedLater) {
  const auto delay = [](const std::string& priority, bool peer_is_there) {
    const auto history = [](const std::string& resource) {
      return "<lrm><lrm_resources><lrm_resource id='" + resource +
             "' type='Dummy' class='ocf' provider='heartbeat'><lrm_rsc_op id='" + resource +
             "_last_0' operation_key='" + resource +
             "_start_0' operation='start' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x' "
             "call-id='2' rc-code='0' op-status='0' interval='0'/></lrm_resource></lrm_resources>"
             "</lrm>";
    };
    const auto document = cib::Document::parse(
        "<cib validate-with='pacemaker-3.9' have-quorum='1'><configuration><crm_config>"
        "<cluster_property_set id='o'><nvpair id='p' name='priority-fencing-delay' value='15s'/>"
        "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'/>"
        "<node id='2' uname='node2'/></nodes><resources>"
        "<primitive id='db' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='m'>"
        "<nvpair id='mp' name='priority' value='" +
            priority + "'/></meta_attributes></primitive>" + device("ipmi") +
            "</resources><constraints/></configuration><status>" + node_state(1, true) +
            node_state(2, peer_is_there, history("db")) + "</status></cib>",
        "test");
    EXPECT_TRUE(document) << document.error().context;
    return read_fencing_config(*document, "node2", {})->delay;
  };
  EXPECT_EQ(delay("10", false), Duration{15'000});
  EXPECT_EQ(delay("0", false), Duration{0});
  EXPECT_EQ(delay("10", true), Duration{0});
}

}  // namespace
}  // namespace mainstay::fencing

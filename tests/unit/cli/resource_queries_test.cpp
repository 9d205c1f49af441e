// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/cli/crm/resource_text.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli::crm {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

std::string ran(const std::string& id, const std::string& operation, int call) {
  return "<lrm_resource id='" + id + "' class='ocf' provider='pacemaker' type='Stateful'>" +
         "<lrm_rsc_op id='" + id + "_last_0' operation_key='" + id + "_" + operation +
         "_0' operation='" + operation + "' interval='0' rc-code='0' op-status='0' call-id='" +
         std::to_string(call) +
         "' transition-key='1:1:0:11111111-2222-3333-4444-555555555555' "
         "transition-magic='0:0;1:1:0:11111111-2222-3333-4444-555555555555'/></lrm_resource>";
}

std::string state_of(const std::string& id, const std::string& history) {
  return "<node_state id='" + id + "' uname='node" + id +
         "' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='" + id +
         "'><lrm_resources>" + history + "</lrm_resources></lrm></node_state>";
}

/// A database that is promoted on node1 and runs on node2, and an address that runs nowhere.
cib::Document database() {
  auto parsed = cib::Document::parse(
      "<cib epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'><configuration><crm_config/>"
      "<nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes><resources>"
      "<clone id='DB-clone'><meta_attributes id='m'><nvpair id='p' name='promotable' value='true'/>"
      "</meta_attributes><primitive id='DB' class='ocf' provider='pacemaker' type='Stateful'/>"
      "</clone><primitive id='VIP' class='ocf' provider='pacemaker' type='Dummy'/></resources>"
      "<constraints><rsc_location id='l' rsc='VIP' node='node1' score='50'/>"
      "<rsc_colocation id='c' rsc='VIP' with-rsc='DB-clone' score='INFINITY'/></constraints>"
      "</configuration><status>" +
          state_of("1", ran("DB", "promote", 3)) + state_of("2", ran("DB", "start", 2)) +
          "</status></cib>",
      "test");
  EXPECT_TRUE(parsed) << parsed.error().context;
  return *parsed;
}

TEST(ResourceQueries, TellWhereAResourceRuns) {
  const cib::Document cib = database();
  const auto state = scheduler::read_cluster_state(cib.root(), LocalTime{});
  ASSERT_TRUE(state);
  for (const char* id : {"DB", "DB-clone"}) {
    EXPECT_THAT(whereabouts(*state, primitives_in(*state, id)),
                ElementsAre(Whereabouts{"node1", true}, Whereabouts{"node2", false}))
        << id;
  }
  EXPECT_THAT(primitives_in(*state, "VIP"), SizeIs(1));
  EXPECT_THAT(whereabouts(*state, primitives_in(*state, "VIP")), IsEmpty());
  EXPECT_THAT(primitives_in(*state, "nobody"), IsEmpty());
}

TEST(ResourceQueries, TellWhatConstrainsAResource) {
  const cib::Document cib = database();
  const auto state = scheduler::read_cluster_state(cib.root(), LocalTime{});
  ASSERT_TRUE(state);
  EXPECT_EQ(constraints_text(*state, state->find_resource("VIP"), false),
            "Locations:\n"
            "  * Node node1 (score=50, id=l, rsc=VIP)\n"
            "Resources VIP is colocated with:\n"
            "  * DB-clone (score=INFINITY, id=c)\n");
  EXPECT_EQ(constraints_text(*state, state->find_resource("DB-clone"), false),
            "Resources colocated with DB-clone:\n"
            "  * VIP (score=INFINITY, id=c)\n"
            "  * Locations:\n"
            "    * Node node1 (score=50, id=l, rsc=VIP)\n");
  report::XmlLines xml;
  add_constraints(xml, *state, state->find_resource("VIP"), false);
  EXPECT_EQ(xml.text(),
            "<constraints>\n"
            "  <rsc_location node=\"node1\" rsc=\"VIP\" id=\"l\" score=\"50\"/>\n"
            "  <rsc_colocation id=\"c\" rsc=\"VIP\" with-rsc=\"DB-clone\" score=\"INFINITY\"/>\n"
            "</constraints>\n");
}

}  // namespace
}  // namespace mainstay::cli::crm

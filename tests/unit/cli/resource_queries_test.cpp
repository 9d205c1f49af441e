// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/crm_tools/resource_text.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli::crm {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

/// A database that is promoted on node1 and runs on node2, and an address that runs nowhere.
cib::Document database() {
  const test::Element db = test::primitive("DB", "ocf:pacemaker:Stateful");
  const auto ran = [&db](int node, const std::string& task, int call) {
    return test::node_state(node).history(db, {{.id = "DB_last_0", .task = task, .call = call}});
  };
  const test::Cib cib{.epoch = 1,
                      .quorate = true,
                      .nodes = test::nodes(2),
                      .resources = {test::clone("DB-clone", db).meta({{"promotable", "true"}}),
                                    test::primitive("VIP", "ocf:pacemaker:Dummy")},
                      .constraints = {test::location("l", "VIP", "node1", "50"),
                                      test::colocation("c", "VIP", "DB-clone")},
                      .status = {ran(1, "promote", 3), ran(2, "start", 2)}};
  return cib.document();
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

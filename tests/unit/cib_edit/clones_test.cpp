// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/clones.h"

#include <gmock/gmock.h>

#include "core/cib_edit/constraints.h"
#include "core/cib_edit/locations.h"
#include "core/cib_edit/resource_sets.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class Clones : public ::testing::Test {
 protected:
  void SetUp() override { must_apply(cib_, create(cib_, "VIP ocf:heartbeat:IPaddr2 ip=10.0.0.1")); }
  Result<CibChange> clone(const std::string& line, bool promotable = false) const {
    auto arguments = parse_clone(args(line), promotable);
    return arguments ? clone_resource(cib_, *arguments) : Result<CibChange>(arguments.error());
  }
  cib::Document cib_ = two_nodes();
};

TEST_F(Clones, PutsAResourceIntoAClone) {
  must_apply(cib_, clone("VIP meta interleave=true"));
  EXPECT_THAT(part(cib_, "resources"),
              HasSubstr("<resources><clone id=\"VIP-clone\"><primitive id=\"VIP\""));
  EXPECT_THAT(part(cib_, "resources"), HasSubstr("name=\"interleave\" value=\"true\""));
}

TEST_F(Clones, TakesAnIdAndIsPromotable) {
  must_apply(cib_, clone("VIP Shared promoted-max=2", true));
  EXPECT_THAT(part(cib_, "resources"), HasSubstr("<clone id=\"Shared\">"));
  EXPECT_THAT(part(cib_, "resources"), HasSubstr("name=\"promotable\" value=\"true\""));
}

TEST_F(Clones, TakesConstraintsAlong) {
  must_apply(cib_, create(cib_, "Web systemd:apache2", false));
  must_apply(cib_, add_location(cib_, args("VIP prefers node1"), false));
  must_apply(cib_, add_colocation(cib_, args("Web with VIP"), false));
  must_apply(cib_, add_resource_sets(cib_, "rsc_order", args("VIP Web"), false));
  must_apply(cib_, clone("VIP"));
  const std::string constraints = part(cib_, "constraints");
  EXPECT_THAT(constraints, HasSubstr("rsc=\"VIP-clone\" node=\"node1\""));
  EXPECT_THAT(constraints, HasSubstr("with-rsc=\"VIP-clone\""));
  EXPECT_THAT(constraints, HasSubstr("<resource_ref id=\"VIP-clone\"/>"));
  EXPECT_THAT(constraints, Not(HasSubstr("\"VIP\"")));
}

TEST_F(Clones, UnderstandsTheOlderOptions) {
  must_apply(cib_, clone("VIP master-max=1", true));
  EXPECT_THAT(part(cib_, "resources"), HasSubstr("name=\"promoted-max\" value=\"1\""));
}

TEST_F(Clones, TakesItOutAgainWithTheConstraintsOfTheClone) {
  must_apply(cib_, clone("VIP"));
  const auto constrained =
      cib_.apply({{.kind = cib::Edit::Kind::create,
                   .path = "/cib/configuration/constraints",
                   .xml = R"(<rsc_location id="where" rsc="VIP-clone" node="node1" score="5"/>)"}},
                 {}, WallTime{});
  ASSERT_TRUE(constrained) << constrained.error().context;
  const auto change = unclone(cib_, "VIP");
  must_apply(cib_, change);
  EXPECT_EQ(change->messages, Strings{"Removing Constraint - where"});
  EXPECT_THAT(part(cib_, "resources"), HasSubstr("<resources><primitive id=\"VIP\""));
  EXPECT_THAT(cib_.compact_text(), Not(HasSubstr("where")));
}

TEST_F(Clones, RefusesWhatCannotBeCloned) {
  EXPECT_EQ(clone("Nowhere").error().context, "unable to find group or resource: Nowhere");
  EXPECT_EQ(clone("VIP VIP").error().context, "'VIP' already exists");
  must_apply(cib_, clone("VIP"));
  const std::string remedy =
      ". To change the clone, run: mainstay resource meta VIP-clone NAME=VALUE";
  EXPECT_EQ(clone("VIP").error().context, "'VIP' is already a clone resource" + remedy);
  EXPECT_EQ(clone("VIP-clone").error().context,
            "'VIP-clone' is not a primitive or a group" + remedy);
  EXPECT_EQ(unclone(two_nodes(), "VIP").error().context, "could not find resource: VIP");
}

}  // namespace
}  // namespace mainstay::cib_edit

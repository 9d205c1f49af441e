// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/node_references.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

TEST(NodeReferences, AreListedOnlyForTheirNode) {
  const test::Cib cib{
      .nodes = test::nodes(2),
      .resources = {test::primitive("A", "ocf:pacemaker:Dummy"),
                    test::primitive("ipmi", "stonith:fence_ipmilan")},
      .constraints = {test::location(
          "by-rule", "A", test::rule("r", "1", test::expression("e", "#uname", "eq", "node3")))},
      .sections = {test::fencing_topology({test::fencing_level("level", 1, "node3", "ipmi")})}};
  EXPECT_THAT(node_references_warning(cib.document(), "node3").value_or(""),
              testing::AllOf(testing::HasSubstr("'by-rule'"),
                             testing::HasSubstr("level clear target node3"),
                             testing::Not(testing::HasSubstr("Fence devices"))));
  EXPECT_FALSE(node_references_warning(cib.document(), "node1"));
}

}  // namespace
}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/attributes.h"

#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib_edit {
namespace {

TEST(Attributes, OfTheStatusEndWithTheNodesStay) {
  const auto state = [](int id, const char* crmd) {
    return test::node_state(id, {"true", crmd, "", ""}).transient({{"master-db", "100"}});
  };
  const auto cib = test::Cib{.status = {state(1, "online"), state(2, "offline")}}.document();
  const auto scores_of = [&cib](const char* node) {
    return attributes_at(cib, {AttributePlace::Section::status, node, ""}, "master-db").size();
  };
  EXPECT_EQ(scores_of("node1"), 1U);
  EXPECT_EQ(scores_of("node2"), 0U);
}

}  // namespace
}  // namespace mainstay::cib_edit

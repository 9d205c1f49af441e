// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/attributes.h"

#include <gtest/gtest.h>

namespace mainstay::cib_edit {
namespace {

TEST(Attributes, OfTheStatusEndWithTheNodesStay) {
  const std::string of_node =
      "' in_ccm='true'><transient_attributes id='t'><instance_attributes "
      "id='s'><nvpair id='n' name='master-db' value='100'/>"
      "</instance_attributes></transient_attributes></node_state>";
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status>"
      "<node_state id='1' uname='node1' crmd='online" +
          of_node + "<node_state id='2' uname='node2' crmd='offline" + of_node + "</status></cib>",
      "test");
  ASSERT_TRUE(cib) << cib.error().context;
  const auto scores_of = [&cib](const char* node) {
    return attributes_at(*cib, {AttributePlace::Section::status, node, ""}, "master-db").size();
  };
  EXPECT_EQ(scores_of("node1"), 1U);
  EXPECT_EQ(scores_of("node2"), 0U);
}

}  // namespace
}  // namespace mainstay::cib_edit

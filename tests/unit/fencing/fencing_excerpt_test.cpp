// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/fencing_excerpt.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "core/cib/document.h"
#include "tests/support/cib_builder.h"

namespace mainstay::fencing {
namespace {

test::Cib cluster() {
  const test::Element device = test::primitive("bmc", "stonith:fence_ipmilan");
  const test::Element service = test::primitive("Web");
  return {.nodes = {test::node(1), test::node(2, "far1").with({{"type", "remote"}}),
                    test::node(3, "far2").with({{"type", "remote"}})},
          .resources = {device, service, test::primitive("far1", "ocf:pacemaker:remote"),
                        test::primitive("far2", "ocf:pacemaker:remote")},
          .constraints = {test::location("bmc-place", "bmc", "node1", "1"),
                          test::location("Web-place", "Web", "node1", "1"),
                          test::order("order", "bmc", "Web")},
          .status = {test::node_state(1).history(device, {}).history(service, {})}};
}

/// The nodes, resources, constraints and histories of the excerpt.
std::string excerpt_of(const test::Cib& cib, const std::string& target) {
  const cib::Document document = cib.document();
  pugi::xml_document copy;
  const pugi::xml_node excerpt = fencing_excerpt(document.root(), target, copy);
  std::vector<std::string> names;
  for (const pugi::xpath_node each : excerpt.select_nodes(
           "//node/@uname|//primitive/@id|//constraints/*/@id|//lrm_resource/@id")) {
    names.emplace_back(each.attribute().value());
  }
  std::ranges::sort(names);
  return excerpt == document.root() ? "everything" : join(names, " ");
}

TEST(FencingExcerpt, HasTheClusterNodesTheDevicesAndTheTarget) {
  EXPECT_EQ(excerpt_of(cluster(), "node1"), "bmc bmc bmc-place node1");
  EXPECT_EQ(excerpt_of(cluster(), "far1"), "bmc bmc bmc-place far1 far1 node1");
}

TEST(FencingExcerpt, IsTheWholeCibIfOtherResourcesCanMatter) {
  EXPECT_EQ(excerpt_of(cluster(), "guest"), "everything");
  test::Cib delayed = cluster();
  delayed.properties = {{"priority-fencing-delay", "5s"}};
  EXPECT_EQ(excerpt_of(delayed, "node1"), "everything");
  test::Cib tagged = cluster();
  tagged.sections = {test::Element("tags", {}, {test::tag("tag", {"Web", "bmc"})})};
  EXPECT_EQ(excerpt_of(tagged, "node1"), "everything");
}

TEST(FencingExcerpt, HasEachResourceThatMayBeOrContainADevice) {
  const test::Cib cib{
      .nodes = test::nodes(1),
      .resources = {test::group("both",
                                {test::primitive("IP"), test::primitive("bmc", "stonith:x")}),
                    test::primitive("disks").meta({{"provides", "unfencing"}}),
                    test::Element("template", {{"id", "base"}, {"class", "stonith"}}),
                    test::Element("primitive", {{"id", "pdu"}, {"template", "base"}}),
                    test::primitive("Web").params({{"port", "80"}})},
      .constraints = {test::Element("rsc_location", {{"id", "pattern"}, {"rsc-pattern", "."}})}};
  EXPECT_EQ(excerpt_of(cib, "node1"), "IP bmc disks node1 pattern pdu");
}

TEST(FencingExcerpt, IsTheWholeCibIfADeviceRefersToAnotherElement) {
  test::Cib shared = cluster();
  shared.resources[0] =
      shared.resources[0].add({test::Element("meta_attributes", {{"id-ref", "m"}})});
  EXPECT_EQ(excerpt_of(shared, "node1"), "everything");
  test::Cib in_set = cluster();
  const test::Element set("resource_set", {{"id", "set"}},
                          {test::Element("resource_ref", {{"id", "bmc"}})});
  in_set.constraints = {test::Element("rsc_location", {{"id", "place"}}, {set})};
  EXPECT_EQ(excerpt_of(in_set, "node1"), "everything");
}

}  // namespace
}  // namespace mainstay::fencing

// SPDX-License-Identifier: Apache-2.0
#include "core/cib/relations.h"

#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib {
namespace {

/// Those of A to E that are ordered with `resource`.
std::string neighbors_of(const std::string& resource, const test::Cib& cib) {
  const Relations relations(cib.document());
  const Relations::Neighbors neighbors(relations, resource);
  std::string found;
  for (const char* name : {"A", "B", "C", "D", "E"}) {
    found += neighbors.contains(name) ? name : "";
  }
  return found;
}

test::Element set_of(const std::string& id, const std::string& first, const std::string& second,
                     const std::string& sequential) {
  return test::Element("resource_set", {{"id", id}, {"sequential", sequential}},
                       {test::Element("resource_ref", {{"id", first}}),
                        test::Element("resource_ref", {{"id", second}})});
}

TEST(Relations, FollowGroupsAndConstraintsButNotToSiblings) {
  const test::Cib cib{
      .resources = {test::clone("K",
                                test::group("G", {test::primitive("A"), test::primitive("B")})),
                    test::primitive("C"), test::primitive("D"), test::primitive("E")},
      .constraints = {test::order("o", "K", "C"), test::colocation("c", "D", "K")}};
  EXPECT_EQ(neighbors_of("A:1", cib), "ABC");
  EXPECT_EQ(neighbors_of("C", cib), "ABC");
  EXPECT_EQ(neighbors_of("E", cib), "");
  const Relations relations(cib.document());
  EXPECT_EQ(relations.set_of("C"), relations.set_of("D"));
  EXPECT_EQ(relations.set_of("E:1"), "E");
}

TEST(Relations, IgnoreTagsAndTemplatesThatNoConstraintNames) {
  test::Cib cib{
      .resources = {test::Element("template", {{"id", "P"}, {"class", "ocf"}, {"type", "t"}}),
                    test::primitive("A").with({{"template", "P"}}),
                    test::primitive("B").with({{"template", "P"}}), test::primitive("C"),
                    test::primitive("D")},
      .sections = {test::Element("tags", {}, {test::tag("T", {"B", "C"})})}};
  const auto are_related = [&cib](const char* one, const char* other) {
    const Relations relations(cib.document());
    return relations.set_of(one) == relations.set_of(other);
  };
  EXPECT_FALSE(are_related("A", "B"));
  EXPECT_FALSE(are_related("B", "C"));
  cib.constraints = {test::order("o", "T", "D"), test::colocation("c", "D", "P")};
  EXPECT_TRUE(are_related("A", "C"));
}

TEST(Relations, FollowSetsAndTags) {
  const test::Cib cib{
      .resources = {test::primitive("A"), test::primitive("B"), test::primitive("C"),
                    test::primitive("D"), test::primitive("E")},
      .constraints = {test::Element(
          "rsc_order", {{"id", "o"}},
          {set_of("s1", "A", "B", "false"), set_of("s2", "C", "T", "true")})},
      .sections = {test::Element("tags", {}, {test::tag("T", {"D", "E"})})}};
  EXPECT_EQ(neighbors_of("A", cib), "ACDE");
  EXPECT_EQ(neighbors_of("E", cib), "ABCE");
}

TEST(Relations, KnowThePartsOfABundle) {
  const test::Element bundle("bundle", {{"id", "box"}},
                             {test::Element("podman", {{"image", "i"}}), test::primitive("B")});
  const test::Cib cib{.resources = {test::primitive("A"), bundle},
                      .constraints = {test::order("o", "A", "box")}};
  EXPECT_EQ(neighbors_of("box-podman-0", cib), "AB");
}

}  // namespace
}  // namespace mainstay::cib

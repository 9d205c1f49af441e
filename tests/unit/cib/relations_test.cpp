// SPDX-License-Identifier: Apache-2.0
#include "core/cib/relations.h"

#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib {
namespace {

/// Those of A to E that are relatives of `resource`.
std::string relatives_of(const std::string& resource, const test::Cib& cib) {
  const Relations relations(cib.document());
  const Relations::Relatives relatives(relations, {resource});
  std::string found;
  for (const char* name : {"A", "B", "C", "D", "E"}) {
    found += relatives.contains(name) ? name : "";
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
  EXPECT_EQ(relatives_of("A:1", cib), "ABCD");
  EXPECT_EQ(relatives_of("C", cib), "ABC");
  EXPECT_EQ(relatives_of("E", cib), "");
  const Relations relations(cib.document());
  EXPECT_EQ(relations.component_of("C"), relations.component_of("D"));
  EXPECT_FALSE(relations.component_of("E"));
}

TEST(Relations, FollowSetsAndTags) {
  const test::Cib cib{
      .resources = {test::primitive("A"), test::primitive("B"), test::primitive("C"),
                    test::primitive("D"), test::primitive("E")},
      .constraints = {test::Element(
          "rsc_order", {{"id", "o"}},
          {set_of("s1", "A", "B", "false"), set_of("s2", "C", "T", "true")})},
      .sections = {test::Element("tags", {}, {test::tag("T", {"D", "E"})})}};
  EXPECT_EQ(relatives_of("A", cib), "ACDE");
  EXPECT_EQ(relatives_of("E", cib), "ABCE");
}

TEST(Relations, KnowThePartsOfABundle) {
  const test::Element bundle("bundle", {{"id", "box"}},
                             {test::Element("podman", {{"image", "i"}}), test::primitive("B")});
  const test::Cib cib{.resources = {test::primitive("A"), bundle},
                      .constraints = {test::order("o", "A", "box")}};
  EXPECT_EQ(relatives_of("box-podman-0", cib), "AB");
}

}  // namespace
}  // namespace mainstay::cib

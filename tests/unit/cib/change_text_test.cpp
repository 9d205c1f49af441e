// SPDX-License-Identifier: Apache-2.0
#include "core/cib/change_text.h"

#include <gtest/gtest.h>

#include "core/cib/unchanged_since.h"

namespace mainstay::cib {
namespace {

Edit described_edit(Edit::Kind kind, const std::string& path, const std::string& xml) {
  return {.kind = kind, .path = path, .xml = xml, .attributes = {}, .before = {}};
}

TEST(ChangeText, NamesOptionsWithTheirValues) {
  const std::string set = "/cib/configuration//cluster_property_set[@id='cib-bootstrap-options']";
  EXPECT_EQ(change_text({described_edit(Edit::Kind::create, set,
                                        "<nvpair id='x' name='maintenance-mode' value='true'/>")}),
            "create maintenance-mode=true in cluster_property_set 'cib-bootstrap-options'");
  EXPECT_EQ(change_text({{.kind = Edit::Kind::set_attributes,
                          .path = "/cib/configuration//nvpair[@id='cib-bootstrap-options-a']",
                          .xml = {},
                          .attributes = {{"value", "false"}},
                          .before = {}}}),
            "set value=false of nvpair 'cib-bootstrap-options-a'");
}

TEST(ChangeText, KeepsParametersSecret) {
  EXPECT_EQ(change_text({described_edit(
                             Edit::Kind::merge, "/cib/configuration/resources",
                             "<primitive id='F'><instance_attributes id='F-ia'><nvpair id='p' "
                             "name='password' value='secret'/></instance_attributes></primitive>"),
                         {.kind = Edit::Kind::set_attributes,
                          .path = "/cib/configuration//nvpair[@id='p']",
                          .xml = {},
                          .attributes = {{"value", "secret"}},
                          .before = {}}}),
            "merge password in resources; set value of nvpair 'p'");
}

TEST(ChangeText, LeavesOutWhatChangesNothing) {
  EXPECT_EQ(change_text({unchanged_since({0, 42, 7}),
                         described_edit(Edit::Kind::remove, "/cib/status/a", "")}),
            "remove a");
}

TEST(ChangeText, NamesWhatAPathLeadsTo) {
  EXPECT_EQ(
      change_text({described_edit(Edit::Kind::remove,
                                  "/cib/status/node_state[@id='1']//nvpair[@id='a/b']", ""),
                   described_edit(Edit::Kind::remove,
                                  "/cib/configuration//primitive[@id='Web']/operations", "")}),
      "remove nvpair 'a/b' of node_state '1'; remove operations of primitive 'Web'");
}

TEST(ChangeText, IsShort) {
  const Change change(100, described_edit(Edit::Kind::remove, "/cib/status/a", ""));
  EXPECT_TRUE(change_text(change).ends_with("remove a; … and 94 more"));
}

}  // namespace
}  // namespace mainstay::cib

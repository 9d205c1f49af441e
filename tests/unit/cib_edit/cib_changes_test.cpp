// SPDX-License-Identifier: Apache-2.0
// What cibadmin's changes do to a CIB.
#include "core/cib_edit/cib_changes.h"

#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using Kind = CibTask::Kind;

cib::Document two_resources() {
  return test::Cib{.epoch = 1, .resources = {test::primitive("A"), test::primitive("B")}}
      .document();
}

/// The resources' text after the task, or the error's.
std::string after(const CibTask& task) {
  cib::Document cib = two_resources();
  const auto change = change_for(cib, task);
  if (!change) {
    return change.error().context;
  }
  const Status done = cib.apply(change->edits, {}, WallTime{});
  if (!done) {
    return done.error().context;
  }
  std::string text;
  for (const pugi::xml_node one : cib.root().child("configuration").child("resources").children()) {
    text += std::string(one.attribute("id").value()) + ":" + one.attribute("type").value() + " ";
  }
  return text;
}

std::string primitive(const std::string& id, const std::string& type) {
  return test::primitive(id, "ocf:heartbeat:" + type).xml();
}

TEST(CibChanges, Create) {
  EXPECT_EQ(after({.scope = "resources", .xml = primitive("C", "Delay")}),
            "A:Dummy B:Dummy C:Delay ");
  EXPECT_EQ(after({.xpath = "//resources", .xml = primitive("C", "Delay")}),
            "A:Dummy B:Dummy C:Delay ");
  EXPECT_NE(after({.scope = "resources", .xml = primitive("A", "Delay")}), "A:Delay B:Dummy ");
  EXPECT_EQ(after({.scope = "nowhere", .xml = primitive("C", "Delay")}),
            "No such device or address");
}

TEST(CibChanges, Modify) {
  const CibTask known{.kind = Kind::modify, .xml = "<primitive id='A' type='Delay'/>"};
  EXPECT_EQ(after(known), "A:Delay B:Dummy ");
  CibTask unknown{.kind = Kind::modify, .scope = "resources", .xml = primitive("C", "Delay")};
  EXPECT_EQ(after(unknown), "No such device or address");
  unknown.allow_create = true;
  EXPECT_EQ(after(unknown), "A:Dummy B:Dummy C:Delay ");
}

TEST(CibChanges, CountUp) {
  cib::Document cib = two_resources();
  must_apply(cib,
             change_for(cib, {.kind = Kind::modify, .xml = "<cib admin_epoch='admin_epoch++'/>"}));
  EXPECT_EQ(cib.version().admin_epoch, 1);
  must_apply(cib, change_for(cib, {.kind = Kind::create,
                                   .scope = "crm_config",
                                   .xml = "<cluster_property_set id='s'><nvpair id='n' "
                                          "name='batch-limit' value='3'/>"
                                          "</cluster_property_set>"}));
  must_apply(cib,
             change_for(cib, {.kind = Kind::modify, .xml = "<nvpair id='n' value='value+=2'/>"}));
  EXPECT_EQ(property(cib, "batch-limit"), "5");
}

TEST(CibChanges, Replace) {
  EXPECT_EQ(after({.kind = Kind::replace, .xml = primitive("B", "Delay")}), "A:Dummy B:Delay ");
  EXPECT_EQ(after({.kind = Kind::replace, .scope = "resources", .xml = "<resources/>"}), "");
  EXPECT_EQ(
      after({.kind = Kind::replace, .xpath = "//primitive[2]", .xml = primitive("C", "Delay")}),
      "A:Dummy C:Delay ");
}

TEST(CibChanges, Remove) {
  EXPECT_EQ(after({.kind = Kind::remove, .xml = "<primitive id='A'/>"}), "B:Dummy ");
  EXPECT_EQ(after({.kind = Kind::remove, .xml = "<primitive id='A' type='Delay'/>"}),
            "A:Dummy B:Dummy ");  // there is no such one left
  EXPECT_EQ(after({.kind = Kind::remove, .xpath = "//primitive"}), "B:Dummy ");
  EXPECT_EQ(after({.kind = Kind::remove_all, .xpath = "//primitive"}), "");
  EXPECT_EQ(after({.kind = Kind::remove_all, .xpath = "//nothing"}), "A:Dummy B:Dummy ");
}

TEST(CibChanges, SayWhatIsWrong) {
  EXPECT_EQ(after({.xml = "<primitive"}), "Couldn't parse input");
  EXPECT_NE(after({.kind = Kind::remove, .xpath = "//["}), "A:Dummy B:Dummy ");
}

/// As crmsh gives it, without a section that would hold it.
TEST(CibChanges, ReplaceTheConfiguration) {
  const std::string configuration = "<configuration><crm_config/><nodes/><resources>" +
                                    primitive("C", "Delay") +
                                    "</resources><constraints/></configuration>";
  EXPECT_EQ(after({.kind = Kind::replace, .xml = configuration}), "C:Delay ");
  EXPECT_EQ(after({.kind = Kind::replace, .scope = "configuration", .xml = configuration}),
            "C:Delay ");
}

TEST(CibChanges, EraseAllButTheNodes) {
  EXPECT_EQ(after({.kind = Kind::erase}), "");
}

TEST(CibChanges, NameTheNewestSchemaOnce) {
  cib::Document cib = two_nodes();
  EXPECT_TRUE(change_for(cib, {.kind = Kind::upgrade})->edits.empty());
  cib.set_attribute("validate-with", "pacemaker-2.10");
  must_apply(cib, change_for(cib, {.kind = Kind::upgrade}));
  EXPECT_EQ(cib.attribute("validate-with"), cib::Document().attribute("validate-with"));
  cib.set_attribute("validate-with", "pacemaker-4.0");
  EXPECT_TRUE(change_for(cib, {.kind = Kind::upgrade})->edits.empty());
}

TEST(CibChanges, IncreaseTheEpoch) {
  cib::Document cib = two_nodes();
  must_apply(cib, change_for(cib, {.kind = Kind::bump}));
  EXPECT_EQ(cib.version(), (cib::Version{0, 2, 0}));
}

}  // namespace
}  // namespace mainstay::cib_edit

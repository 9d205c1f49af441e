// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/file_lineage.h"

#include <gtest/gtest.h>

#include "core/base/format.h"

namespace mainstay::cib_edit {
namespace {

constexpr const char* kBareNodes = "<node id='1' uname='node1'/><node id='2' uname='node2'/>";
constexpr const char* kRecordedNodes =
    "<node id='1' uname='node1'><instance_attributes id='w'>"
    "<nvpair id='t' name='mainstay-watchdog-timeout' value='5'/></instance_attributes></node>"
    "<node id='2' uname='node2'/><node id='3' uname='node3'/>";

cib::Document cib_with(int epoch, const std::string& nodes, const std::string& resource) {
  return *cib::Document::parse(
      formatted("<cib admin_epoch='0' epoch='{}' num_updates='0' cib-last-written='now' "
                "update-client='mainstayd'><configuration><crm_config/><nodes>{}</nodes><resources>"
                "<primitive id='{}' class='ocf' provider='heartbeat' "
                "type='Dummy'/></resources><constraints/>"
                "</configuration><status/></cib>",
                epoch, nodes, resource),
      "test");
}

/// The file was saved with the resource A, which an edit has renamed.
bool file_lacks_changes_of(const cib::Document& cluster) {
  const cib::Document file = cib_with(6, kBareNodes, "edited");
  return lacks_changes(lineage_comment("", cib_with(5, kBareNodes, "A"), file), file, cluster);
}

TEST(FileLineage, IgnoresTheRecordsOfTheDaemon) {
  EXPECT_FALSE(file_lacks_changes_of(cib_with(7, kRecordedNodes, "A")));
}

TEST(FileLineage, FindsAChangeThatARecordOfTheDaemonHasFollowed) {
  EXPECT_TRUE(file_lacks_changes_of(cib_with(8, kRecordedNodes, "acknowledged")));
}

TEST(FileLineage, FindsARemovedNode) {
  EXPECT_TRUE(file_lacks_changes_of(cib_with(6, "<node id='1' uname='node1'/>", "A")));
}

}  // namespace
}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/families.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::metrics {
namespace {

using testing::AllOf;
using testing::HasSubstr;

int times_in(const std::string& text, const std::string& part) {
  int count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) {
    ++count;
  }
  return count;
}

const char* const kQuorum =
    "Quorum information\n------------------\nDate:             Thu Nov 14 02:22:17 2024\n"
    "Quorum provider:  corosync_votequorum\nNodes:            2\nNode ID:          1\n"
    "Ring ID:          1.8\nQuorate:          Yes\n\nVotequorum information\n"
    "----------------------\nExpected votes:   3\nHighest expected: 3\nTotal votes:      2\n"
    "Quorum:           2  \nFlags:            Quorate \n\nMembership information\n"
    "----------------------\n    Nodeid      Votes Name\n         1          1 node1 (local)\n"
    "         2          1 node2\n";

TEST(Corosync, IsToldAsTheExporterDoes) {
  Exposition out;
  ASSERT_TRUE(add_corosync(out, kQuorum,
                           "Local node ID 1, transport knet\nLINK ID 0 udp\n"
                           "\taddr\t= 172.16.0.1\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n"
                           "\t\tnodeid:          2:\tconnected\n\t\tnodeid:          3:\t"
                           "disconnected\nLINK ID 1 udp\n\taddr\t= 10.0.0.1\n\tstatus:\n"
                           "\t\tnodeid:          2:\tdisconnected\n"));
  EXPECT_THAT(
      out.text(),
      AllOf(HasSubstr("\nha_cluster_corosync_quorate 1\n"),
            HasSubstr("\nha_cluster_corosync_quorum_votes{type=\"expected_votes\"} 3\n"),
            HasSubstr("\nha_cluster_corosync_quorum_votes{type=\"highest_expected\"} 3\n"),
            HasSubstr("\nha_cluster_corosync_quorum_votes{type=\"quorum\"} 2\n"),
            HasSubstr("\nha_cluster_corosync_quorum_votes{type=\"total_votes\"} 2\n"),
            HasSubstr("\nha_cluster_corosync_member_votes{local=\"true\",node=\"node1\",node_id="
                      "\"1\"} 1\n"),
            HasSubstr("\nha_cluster_corosync_member_votes{local=\"false\",node=\"node2\",node_id="
                      "\"2\"} 1\n"),
            HasSubstr("\nha_cluster_corosync_rings{address=\"172.16.0.1\",node_id=\"1\",number="
                      "\"0\",ring_id=\"1.8\"} 1\n"),
            HasSubstr("\nha_cluster_corosync_rings{address=\"10.0.0.1\",node_id=\"1\",number=\"1\""
                      ",ring_id=\"1.8\"} 0\n"),
            HasSubstr("\nha_cluster_corosync_ring_errors 1\n")));
}

TEST(Corosync, HasADeviceThatVotes) {
  std::string quorum = kQuorum;
  quorum.resize(quorum.find("    Nodeid"));
  quorum +=
      "    Nodeid      Votes    Qdevice Name\n         1          1    A,V,NMW node1 (local)\n"
      "         2          1         NR node2\n         0          1            Qdevice\n";
  Exposition out;
  ASSERT_TRUE(add_corosync(out, quorum, ""));
  EXPECT_THAT(out.text(), AllOf(HasSubstr("local=\"true\",node=\"node1\",node_id=\"1\"} 1"),
                                HasSubstr("local=\"false\",node=\"node2\",node_id=\"2\"} 1"),
                                HasSubstr("local=\"false\",node=\"Qdevice\",node_id=\"0\"} 1")));
}

TEST(Corosync, MayBeAway) {
  Exposition out;
  EXPECT_FALSE(add_corosync(out, "", ""));
  EXPECT_EQ(out.text(), "");
}

TEST(Pacemaker, IsToldAsTheExporterDoes) {
  const test::Cib cib{
      .attributes = {{"cib-last-written", "Fri Oct 18 11:48:22 2019"}},
      .constraints = {
          test::location("ban", "Web", "node1", "-INFINITY").with({{"role", "Started"}})}};
  Exposition out;
  ASSERT_TRUE(add_pacemaker(
      out,
      "<crm_mon><summary><cluster_options stonith-enabled='true' maintenance-mode='false'/>"
      "</summary><nodes><node name='node1' online='true' standby='false' is_dc='true' "
      "type='member'/></nodes><resources><resource id='Web' resource_agent='ocf:heartbeat:apache' "
      "role='Started' active='true' orphaned='false' blocked='false' managed='true' failed='false' "
      "failure_ignored='false'><node name='node1'/></resource><clone id='C'><group id='C-g:0'>"
      "<resource id='D' resource_agent='ocf:heartbeat:Dummy' role='Stopped' active='false' "
      "managed='true'/></group><group id='C-g:0'><resource id='D' "
      "resource_agent='ocf:heartbeat:Dummy' role='Stopped' active='false' managed='true'/></group>"
      "</clone></resources><node_attributes><node name='node1'><attribute name='site' "
      "value='a&quot;b'/></node></node_attributes><node_history><node name='node1'>"
      "<resource_history id='Web' migration-threshold='5000' fail-count='1000000'/></node>"
      "</node_history></crm_mon>",
      cib.document()));
  const std::string& text = out.text();
  EXPECT_THAT(
      text,
      AllOf(
          HasSubstr("\nha_cluster_pacemaker_stonith_enabled 1\n"),
          HasSubstr("\nha_cluster_pacemaker_maintenance_mode_enabled 0\n"),
          HasSubstr("{node=\"node1\",status=\"dc\",type=\"member\"} 1\n"),
          HasSubstr("{node=\"node1\",status=\"standby\",type=\"member\"} 0\n"),
          HasSubstr("\nha_cluster_pacemaker_node_attributes{name=\"site\",node=\"node1\",value="
                    "\"a\\\"b\"} 1\n"),
          HasSubstr("\nha_cluster_pacemaker_fail_count{node=\"node1\",resource=\"Web\"} +Inf\n")));
  EXPECT_THAT(
      text,
      AllOf(HasSubstr("\nha_cluster_pacemaker_migration_threshold{node=\"node1\",resource=\"Web\"}"
                      " 5000\n"),
            HasSubstr("{constraint=\"ban\",node=\"node1\",resource=\"Web\",role=\"started\"} "
                      "-Inf\n"),
            HasSubstr("\nha_cluster_pacemaker_config_last_change 1571399302\n"),
            HasSubstr("\nha_cluster_pacemaker_resources{agent=\"ocf:heartbeat:apache\",clone=\"\","
                      "group=\"\",managed=\"true\",node=\"node1\",resource=\"Web\",role="
                      "\"started\",status=\"active\"} 1\n")));
  EXPECT_EQ(times_in(text,
                     "clone=\"C\",group=\"C-g:0\",managed=\"true\",node=\"\",resource=\"D\","
                     "role=\"stopped\",status=\"active\"} 0\n"),
            1)
      << text;
}

}  // namespace
}  // namespace mainstay::metrics

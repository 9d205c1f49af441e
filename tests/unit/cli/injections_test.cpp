// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/injections.h"

#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"

namespace mainstay::cli::crm {
namespace {

using testing::HasSubstr;

/// The sentences and what became of the status, or the error.
std::string after(const Injections& injections) {
  const test::Cib cib{.quorate = true,
                      .nodes = test::nodes(2),
                      .resources = {test::primitive("My_VIP", "ocf:heartbeat:IPaddr2")},
                      .status = {test::node_state(1)}};
  pugi::xml_document document;
  document.load_string(cib.xml().c_str());
  const auto state = scheduler::read_cluster_state(document.child("cib"), LocalTime{});
  EXPECT_TRUE(state);
  const auto reported = inject(document.child("cib"), injections, *state, WallTime{});
  if (!reported) {
    return reported.error().context;
  }
  std::ostringstream text;
  for (const Injected& each : *reported) {
    text << each.text << '\n';
  }
  document.child("cib").child("status").print(text, "", pugi::format_raw);
  return text.str();
}

TEST(Injections, ChangeNodes) {
  EXPECT_THAT(after({.nodes_down = {"node1"}}),
              HasSubstr("Taking node node1 offline\n<status><node_state id=\"1\" "
                        "uname=\"node1\" in_ccm=\"false\" crmd=\"offline\" join=\"down\" "
                        "expected=\"down\""));
  EXPECT_THAT(after({.nodes_up = {"node2"}}), HasSubstr("uname=\"node2\" in_ccm=\"true\""));
  EXPECT_THAT(after({.nodes_failed = {"node1"}}),
              HasSubstr("in_ccm=\"false\" crmd=\"online\" join=\"member\""));
  EXPECT_THAT(after({.nodes_up = {"node9"}}), HasSubstr("uname=\"node9\" in_ccm=\"true\""));
  EXPECT_EQ(after({.nodes_down = {"node9"}}), "Node 'node9' not found");
}

TEST(Injections, CountAFailedOperation) {
  const std::string text = after({.operations = {"My_VIP_monitor_10000@node1=7"}});
  EXPECT_THAT(text, HasSubstr("Injecting My_VIP_monitor_10000@node1=7 into the configuration\n"
                              "Injecting attribute fail-count-My_VIP#monitor_10000=value++"));
  EXPECT_THAT(text, HasSubstr("name=\"fail-count-My_VIP#monitor_10000\" value=\"1\""));
  EXPECT_THAT(text, HasSubstr("operation_key=\"My_VIP_monitor_10000\""));
  EXPECT_THAT(after({.operations = {"My_VIP_monitor_0@node1=7"}}),
              testing::Not(HasSubstr("fail-count")));  // a probe that found nothing
}

TEST(Injections, RefuseWhatIsNoOperation) {
  for (const char* text : {"bogus", "VIP_monitor_0@node1", "VIP@node1=7", "_monitor_0@node1=7",
                           "VIP_monitor_x@node1=7", "VIP_monitor_0@node1=x"}) {
    EXPECT_THAT(after({.operations = {text}}), HasSubstr("is not a valid operation result"))
        << text;
  }
  EXPECT_EQ(after({.operations = {"Nix_start_0@node1=1"}}), "Invalid resource name: Nix");
}

TEST(Injections, ChangeTicketsAndQuorum) {
  const std::string text = after({.quorum = "0", .granted = {"a"}, .standby = {"b"}});
  EXPECT_THAT(text, HasSubstr("Setting quorum: 0\nGranting ticket a\nMaking ticket b standby\n"));
  EXPECT_THAT(text, HasSubstr("<ticket_state id=\"a\" granted=\"true\"/>"
                              "<ticket_state id=\"b\" standby=\"true\"/>"));
}

}  // namespace
}  // namespace mainstay::cli::crm

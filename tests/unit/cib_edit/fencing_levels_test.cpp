// SPDX-License-Identifier: Apache-2.0
// Changes of fencing devices and their topology, and fencings in words.
#include "core/cib_edit/fencing_levels.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/report/status/fencing_text.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

cib::Document cluster() {
  return test::Cib{.epoch = 1,
                   .nodes = test::nodes(2),
                   .resources = {test::primitive("ipmi", "stonith:fence_ipmilan"),
                                 test::primitive("pdu", "stonith:fence_apc"),
                                 test::primitive("VIP", "ocf:heartbeat:IPaddr2")}}
      .document();
}

TEST(FencingLevels, AreAddedShownAndRemoved) {
  cib::Document cib = cluster();
  EXPECT_EQ(fencing_levels_text(cib), "");
  must_apply(cib, add_fencing_level(cib, {"1", "node1", "ipmi"}, false));
  must_apply(cib, add_fencing_level(cib, {"2", "node1", "pdu", "ipmi"}, false));
  must_apply(cib, add_fencing_level(cib, {"1", "regexp%node.*", "pdu"}, false));
  must_apply(cib, add_fencing_level(cib, {"1", "attrib%rack=left", "pdu"}, false));
  EXPECT_EQ(fencing_levels_text(cib),
            "Target: node1\n  Level 1 - ipmi\n  Level 2 - pdu,ipmi\nTarget (regexp): node.*\n"
            "  Level 1 - pdu\nTarget: rack=left\n  Level 1 - pdu\n");
  must_apply(cib, remove_fencing_level(cib, {"2", "node1"}));
  must_apply(cib, clear_fencing_levels(cib, {"regexp%node.*"}));
  EXPECT_EQ(fencing_levels_text(cib),
            "Target: node1\n  Level 1 - ipmi\nTarget: rack=left\n  Level 1 - pdu\n");
  must_apply(cib, clear_fencing_levels(cib, {}));
  EXPECT_EQ(fencing_levels_text(cib), "");
}

TEST(FencingLevels, NameNothingThatDoesNotExist) {
  const cib::Document cib = cluster();
  for (const Strings& args :
       {Strings{"0", "node1", "ipmi"}, Strings{"x", "node1", "ipmi"}, Strings{"1", "node9", "ipmi"},
        Strings{"1", "node1", "VIP"}, Strings{"1", "node1"}}) {
    EXPECT_FALSE(add_fencing_level(cib, args, false));
  }
  EXPECT_TRUE(add_fencing_level(cib, {"1", "node9", "ipmi"}, true));
  EXPECT_FALSE(remove_fencing_level(cib, {"3"}));
}

TEST(Stonith, ADeviceNeedsNotWhatTheClusterSays) {
  agent::AgentInfo info;
  info.parameters = {{.name = "action", .required = true},
                     {.name = "plug", .required = true},
                     {.name = "ip", .required = true}};
  const agent::AgentInfo device = as_device(info);
  EXPECT_THAT(parameter_complaints(device, {{"ip", "1"}, {"pcmk_host_list", "node1"}}, true),
              IsEmpty());
  EXPECT_THAT(parameter_complaints(device, {{"action", "off"}}, true),
              ElementsAre(HasSubstr("'action'"), HasSubstr("'ip'")));
}

TEST(Fencings, AreToldInPacemakersWords) {
  const fencing::PastFencing failed{.target = "node2",
                                    .action = "off",
                                    .client = "mainstay",
                                    .origin = "node1",
                                    .reason = "ipmi from node1: no answer in time"};
  fencing::PastFencing good = failed;
  good.action = "reboot";
  good.delegate = "node3";
  good.succeeded = true;
  EXPECT_THAT(report::failed_fencings({good, failed}),
              ElementsAre(StartsWith("turning off of node2 for mainstay@node1 failed (ipmi from "
                                     "node1: no answer in time) at ")));
  EXPECT_THAT(report::failed_fencings({failed, good}), IsEmpty());
  EXPECT_THAT(report::fencing_history({failed, good}, "node2"),
              ElementsAre(StartsWith("reboot of node2 by node3 for mainstay@node1 successful at "),
                          StartsWith("turning off")));
  EXPECT_THAT(report::fencing_history({failed, good}, "node1"), IsEmpty());
  EXPECT_EQ(report::fencing_text(fencing::Fencing{
                .target = "node2",
                .action = "reboot",
                .client = "mainstayd",
                .origin = "node1",
                .attempts = {{.device = "ipmi", .action = "off", .executor = "node3"}}}),
            "reboot of node2 pending: client=mainstayd, origin=node1; turning off by ipmi from "
            "node3 is in progress");
}

}  // namespace
}  // namespace mainstay::cib_edit

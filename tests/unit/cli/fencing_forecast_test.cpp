// SPDX-License-Identifier: Apache-2.0
// `plan`, `verify` and `import` promise no fencing that the cluster could not carry out.
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/forecast/assumptions.h"
#include "core/report/config/import_text.h"
#include "core/report/config/verify.h"
#include "core/report/plan/change_plan.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Forecast : public testing::Test {
 protected:
  /// VIP runs on node2.
  Forecast() {
    cib_.set_attribute("have-quorum", "1");
    cib_edit::must_apply(cib_, cib_edit::create(cib_, "VIP ocf:heartbeat:Dummy", false));
    add("/cib/status", test::node_state(1));
    add("/cib/status", test::node_state(2));
    record_start(2, "VIP", "ocf:heartbeat:Dummy", 0);
  }

  void add(const std::string& path, const test::Element& element,
           cib::Edit::Kind kind = cib::Edit::Kind::create) {
    cib_edit::must_apply(cib_,
                         CibChange{.edits = {{.kind = kind, .path = path, .xml = element.xml()}},
                                   .warnings = {},
                                   .messages = {}});
  }

  void merge_status(const test::Element& node_state) {
    add("/cib/status", node_state, cib::Edit::Kind::merge);
  }

  void record_start(int node, const std::string& id, const std::string& agent, int rc) {
    const test::HistoryOp start{.id = id + "_last_0", .task = "start", .call = 2, .rc = rc};
    merge_status(test::node_state(node).history(test::primitive(id, agent), {start}));
  }

  void add_device(const std::string& node, const std::string& more = {}) {
    cib_edit::must_apply(
        cib_,
        cib_edit::create(cib_, "f-" + node + " stonith:fence_x pcmk_host_list=" + node + " " + more,
                         false));
  }

  Result<CibChange> change(const std::string& line) const {
    const auto result = answer_to({.cib = cib_}, cib_edit::args(line));
    return result ? Result<CibChange>(std::get<CibChange>(*result)) : result.error();
  }

  std::string plan_without_node2() const {
    pugi::xml_document copy;
    const pugi::xml_node root = copy.append_copy(cib_.root());
    EXPECT_TRUE(forecast::assume(root, {.node_down = "node2"}));
    return report::plan_text(*scheduler::read_cluster_state(cib_.root(), {}), root, {})
        .value_or("");
  }

  Strings verified() const { return report::verify_cib(cib_, "cib", {}).lines; }

  cib::Document cib_ = cib_edit::two_nodes();
};

TEST_F(Forecast, PromisesAFailoverOnlyIfADeviceCanFence) {
  add_device("node1");
  EXPECT_THAT(
      plan_without_node2(),
      AllOf(HasSubstr("Node node2 should be fenced"), HasSubstr("Fencing is blocked"),
            HasSubstr("VIP should be moved"), HasSubstr("Warning: no device can fence node2"),
            HasSubstr("mainstay stonith confirm node2")));
  add_device("node2");
  EXPECT_THAT(plan_without_node2(), AllOf(HasSubstr("VIP would be moved"), Not(HasSubstr("Warn"))));
}

TEST_F(Forecast, NamesADeviceThatFailedToStart) {
  add_device("node1", "delay=15");
  add_device("node2");
  EXPECT_THAT(verified(), IsEmpty());
  record_start(1, "f-node2", "stonith:fence_x", 1);
  const auto doubt =
      HasSubstr("fencing node2 is likely to fail: f-node2 from node1: its last start failed");
  EXPECT_THAT(plan_without_node2(), doubt);
  EXPECT_THAT(verified(), ElementsAre(doubt));
}

TEST_F(Forecast, NeedsEveryDeviceOfALevel) {
  add_device("node1", "pcmk_delay_base=5");
  add_device("node2");
  cib_edit::must_apply(cib_, change("stonith level add 1 node2 f-node2 f-node1"));
  EXPECT_THAT(verified(), ElementsAre(HasSubstr("no device can fence node2")));
}

TEST_F(Forecast, ReliesOnAWatchdogOnlyIfTheClusterWaitsForIt) {
  for (const int id : {1, 2}) {
    merge_status(test::node_state(id).transient({{"#watchdog", "5"}}));
  }
  cib_edit::must_apply(cib_, change("property set stonith-watchdog-timeout=9s"));
  EXPECT_THAT(verified(), Contains(HasSubstr("no device can fence node1. Watchdog fencing")));
  cib_edit::must_apply(cib_, change("property set stonith-watchdog-timeout=10s"));
  EXPECT_THAT(verified(), IsEmpty());
}

TEST_F(Forecast, MakesDisklessSbdAnObstacleOfAnImport) {
  add("/cib/configuration/crm_config",
      test::nvset("cluster_property_set", "o",
                  {{"have-watchdog", "true"}, {"stonith-watchdog-timeout", "10"}}));
  EXPECT_THAT(report::judge_import(cib_, {}, {})->obstacles,
              Contains(HasSubstr("no device can fence")));
}

TEST_F(Forecast, OfAChangeNamesTheFaultsThatItAdds) {
  add_device("node1", "pcmk_delay_base=5");
  add_device("node2");
  const auto planned = [this](const std::string& line) {
    return report::plan_change(cib_, *change(line), {})->text;
  };
  EXPECT_THAT(planned("resource meta f-node2 target-role=Stopped"),
              HasSubstr("Warning: no device can fence node2"));
  EXPECT_THAT(planned("property set stonith-enabled=false"), HasSubstr("fencing is disabled"));
  EXPECT_THAT(planned("node standby node1"), Not(HasSubstr("Warning")));
}

}  // namespace
}  // namespace mainstay::cli

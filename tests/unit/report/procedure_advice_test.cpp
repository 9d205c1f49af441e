// SPDX-License-Identifier: Apache-2.0
// The marks of commands with several steps, and what `status` reports about them.
#include "core/report/status/procedure_advice.h"

#include <gmock/gmock.h>

#include "core/cib_edit/bans.h"
#include "core/cib_edit/resources.h"
#include "core/operations/drill_record.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class Procedures : public testing::Test {
 protected:
  void apply(const Result<cib_edit::CibChange>& change) {
    ASSERT_TRUE(change) << change.error().context;
    ASSERT_TRUE(cib.apply(change->edits, {}, {}));
  }
  StatusView view(const std::string& running = "") const {
    ipc::ClusterStatus cluster;
    cluster.private_attributes["node2"][ipc::kProceduresAttribute] = running;
    return *make_status_view(cib, cluster, LocalTime{});
  }
  /// The commands of the advice that raises the level.
  Strings remedies(const std::string& running = "") const {
    Strings commands;
    for (const Advice& each : procedure_advice(view(running))) {
      if (each.raises_level) {
        commands.push_back(join(each.command, " "));
      }
    }
    return commands;
  }

  cib::Document cib =
      test::two_nodes({test::group("G", {test::primitive("Web")})}, {},
                      {test::node_running(1, {"Web"}), test::node_running(2, {}, {"Web"})})
          .document();
};

TEST_F(Procedures, AnInterruptedRestartHasARemedy) {
  apply(cib_edit::pause_resources(cib, {"G"}, cib_edit::procedure::kRestart));
  EXPECT_THAT(remedies("drill restart"), IsEmpty());
  EXPECT_THAT(remedies("drill"), ElementsAre("resource enable G"));
  apply(cib_edit::enable_resources(cib, {"G"}));
  EXPECT_THAT(cib.text(), testing::Not(testing::HasSubstr(cib_edit::kPauseMark)));
}

TEST_F(Procedures, ARestartKeepsTheDecisionOfAnotherAdministrator) {
  apply(cib_edit::pause_resources(cib, {"G"}, cib_edit::procedure::kRestart));
  apply(cib_edit::set_meta(cib, {"G"}, {{"target-role", "Stopped"}}));
  EXPECT_THAT(remedies(), IsEmpty());
  apply(cib_edit::resume_resources(cib, {{"G", {}}}));
  EXPECT_EQ(view().state.resource(view().state.find_resource("G")).target_role,
            model::Role::stopped);
}

TEST_F(Procedures, AMoveRemovesOnlyItsOwnConstraint) {
  apply(cib_edit::begin_move(cib, "G", "node1", "node2", cib_edit::BannedRole::any));
  EXPECT_THAT(remedies(), ElementsAre("resource clear G"));
  apply(cib_edit::prefer(cib, "G", "node2"));
  apply(cib_edit::end_move(cib, "G", "node1", "node2"));
  ASSERT_EQ(view().state.locations.size(), 1U);
  EXPECT_EQ(view().state.locations[0].id, "cli-prefer-G");
}

TEST_F(Procedures, AnInterruptedDrillHasARemedy) {
  apply(operations::begin_drill(cib, {operations::Fault::standby, "node1"}));
  EXPECT_THAT(remedies("drill"), IsEmpty());
  EXPECT_THAT(remedies(), ElementsAre("drill restore"));
}

}  // namespace
}  // namespace mainstay::report

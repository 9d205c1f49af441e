// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/import_text.h"

#include <gmock/gmock.h>

#include "core/cib_edit/bundles.h"
#include "core/cib_edit/settings.h"
#include "core/hosts/import.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::report {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

TEST(Import, SaysWhatWillBeOtherwise) {
  auto cib = cib_edit::two_nodes();
  cib_edit::must_apply(cib, cib_edit::set_properties(cib, {{"stonith-enabled", "false"}}, false));
  cib_edit::must_apply(cib, cib_edit::create(cib, "VIP ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
  const auto findings = judge_import(cib, {}, LocalTime{});
  EXPECT_THAT(findings->differences, IsEmpty());
  EXPECT_THAT(findings->obstacles, IsEmpty());
  cib_edit::must_apply(cib, cib_edit::set_properties(cib, {{"election-timeout", "5s"}}, true));
  cib_edit::must_apply(
      cib, cib_edit::create_bundle(cib, cib_edit::args("web container image=i"), false, false));
  const auto more = judge_import(cib, {{"ocf:x:y", "Agent 'ocf:x:y' is missing"}}, LocalTime{});
  EXPECT_THAT(more->differences,
              Contains(HasSubstr("'election-timeout' is accepted for compatibility")));
  EXPECT_THAT(more->obstacles, ElementsAre("Agent 'ocf:x:y' is missing"));
  EXPECT_THAT(
      import_text(cib, {"a", "b"}, *more),
      HasSubstr("nodes: a b; resources: 1; constraints: 0\nDifferences from Pacemaker:\n  * "));
}

TEST(Import, NamesSettingsOutsideTheCib) {
  EXPECT_THAT(
      settings_left_behind({.drop_ins = {"/d/00-db.conf"},
                            .settings = {{"/f", 2, "PCMK_node_start_state"},
                                         {"/f", 3, "https_proxy"},
                                         {"/f", 4, "export TZ", false},
                                         {"/f", 5, "OCF_ROOT", true, false}}}),
      ElementsAre(HasSubstr("/d/00-db.conf does not apply"),
                  HasSubstr("PCMK_node_start_state in /f, line 2, has no effect on mainstay"),
                  HasSubstr("export TZ in /f, line 4, has no effect, because the line"),
                  HasSubstr("OCF_ROOT in /f, line 5, has no effect, because mainstay")));
}

TEST(Import, StopsPacemakerOnlyAfterEachHostHasSetMaintenanceMode) {
  Strings steps;
  for (const cli::HostStep& step : cli::stop_pacemaker({"a", "b"})) {
    steps.push_back(join(step.hosts, " ") + ":" + std::get<cli::NodeCommand>(step.action).verb);
  }
  EXPECT_THAT(steps,
              ElementsAre(":", "a:calm-pacemaker", "b:calm-pacemaker", "a b:stop-pacemaker"));
}

}  // namespace
}  // namespace mainstay::report

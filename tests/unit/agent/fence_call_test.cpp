// SPDX-License-Identifier: Apache-2.0
// What an agent's metadata and a device's parameters make of each call of the cluster.
#include "core/agent/fence_call.h"

#include <gtest/gtest.h>

#include "core/agent/fence_meta.h"

namespace mainstay::agent {
namespace {

using Values = std::map<std::string, std::string>;

AgentInfo library_agent(const char* method = "onoff") {
  AgentInfo info;
  info.parameters = {{.name = "power_wait"}, {.name = "method", .default_value = method}};
  info.actions = {{.name = "on"}, {.name = "off"}, {.name = "reboot"}, {.name = "status"}};
  return info;
}

AgentInfo with_actions(std::vector<ActionInfo> actions) {
  AgentInfo info = library_agent();
  info.actions = std::move(actions);
  return info;
}

/// The action that runs, or "(succeeds)" or "(fails)" if none does.
std::string outcome(const AgentInfo& info, const Values& parameters, const char* action,
                    const Values& meta) {
  AgentCall call;
  call.action = action;
  call.parameters = parameters;
  call.meta = meta;
  if (const auto result = result_without_agent(call, info)) {
    return result->code == OcfExitCode::success ? "(succeeds)" : "(fails)";
  }
  return renamed_fence_action(call, info);
}

struct Row {
  const char* name;
  AgentInfo info;
  Values parameters;
  /// A deferred reboot, the "on" after it, the "on" after a level's "off", an operator's "on" from
  /// another node, and the query during a delay.
  const char* expected;
};

std::vector<Row> table() {
  AgentInfo foreign = library_agent();
  foreign.parameters.clear();
  const AgentInfo reservation = with_actions(
      {{.name = "on", .automatic = true, .on_target = true}, {.name = "off"}, {.name = "status"}});
  const AgentInfo fabric =
      with_actions({{.name = "on", .automatic = true}, {.name = "off"}, {.name = "status"}});
  return {
      {"power switch", library_agent(), {}, "off on on on status"},
      {"method=cycle", library_agent(), {{"method", "Cycle"}}, "reboot (succeeds) on on (fails)"},
      {"fence_sbd", library_agent("cycle"), {}, "reboot (succeeds) on on (fails)"},
      {"fence_sbd, method=onoff",
       library_agent("cycle"),
       {{"method", "onoff"}},
       "off on on on status"},
      {"fence_virt", foreign, {}, "reboot (succeeds) on on (fails)"},
      {"pcmk_reboot_action",
       library_agent(),
       {{"pcmk_reboot_action", "diag"}},
       "diag (succeeds) on on (fails)"},
      {"action=off", library_agent(), {{"action", "off"}}, "off (succeeds) on on (fails)"},
      {"action=reboot", library_agent(), {{"action", "reboot"}}, "off on on on status"},
      {"action=Status", library_agent(), {{"action", "Status"}}, "off on on on status"},
      {"action=off and pcmk_reboot_action",
       library_agent(),
       {{"action", "off"}, {"pcmk_reboot_action", "diag"}},
       "diag (succeeds) on on (fails)"},
      {"pcmk_off_action",
       library_agent(),
       {{"pcmk_off_action", "reboot"}},
       "reboot (succeeds) on on (fails)"},
      {"pcmk_on_action",
       library_agent(),
       {{"pcmk_on_action", "up"}},
       "reboot (succeeds) up up (fails)"},
      {"pcmk_status_action",
       library_agent(),
       {{"pcmk_status_action", "monitor"}},
       "off on on on (fails)"},
      {"fence_kdump",
       with_actions({{.name = "off"}}),
       {},
       "off (succeeds) (succeeds) (fails) (fails)"},
      {"fence_scsi", reservation, {}, "off (succeeds) (succeeds) (fails) (fails)"},
      {"fence_brocade", fabric, {}, "off (succeeds) (succeeds) on (fails)"},
  };
}

TEST(FenceCall, FollowsMetadataAndParameters) {
  for (const Row& row : table()) {
    const auto run = [&](const char* action, const Values& meta) {
      return outcome(row.info, row.parameters, action, meta);
    };
    EXPECT_EQ(run("reboot", {{kDefersPowerOnMeta, "true"}}) + " " +
                  run("on", {{kCompletesRebootMeta, "reboot"}}) + " " +
                  run("on", {{kCompletesRebootMeta, "off"}}) + " " + run("on", {}) + " " +
                  run("status", {{kExpectsOffMeta, "true"}}),
              row.expected)
        << row.name;
  }
}

TEST(FenceCall, ARebootIsWholeUnlessAnOnFollows) {
  EXPECT_EQ(outcome(library_agent(), {}, "reboot", {}), "reboot");
}

TEST(FenceCall, ANodeThatMustRestartNeverSwitchesItselfOff) {
  const Values meta = {{kMustRestartMeta, "true"}, {kDefersPowerOnMeta, "true"}};
  EXPECT_EQ(outcome(library_agent("cycle"), {}, "reboot", meta), "reboot");
  EXPECT_EQ(outcome(library_agent(), {}, "reboot", meta), "(fails)");
  EXPECT_EQ(outcome(library_agent("cycle"), {}, "off", meta), "(fails)");
  EXPECT_EQ(outcome(library_agent("cycle"), {{"pcmk_reboot_action", "off"}}, "reboot", meta),
            "(fails)");
  EXPECT_EQ(outcome(with_actions({{.name = "off"}}), {}, "reboot", meta), "(fails)");
}

TEST(FenceCall, TheTargetRunsItsOwnOn) {
  const AgentInfo info = with_actions({{.name = "on", .on_target = true}});
  EXPECT_EQ(outcome(info, {}, "on", {{kOnTargetMeta, "true"}}), "on");
}

TEST(FenceCall, OnlyOffEndsADelay) {
  AgentCall call;
  EXPECT_EQ(result_of_status(call, false).code, OcfExitCode::success);
  call.meta[kExpectsOffMeta] = "true";
  EXPECT_EQ(result_of_status(call, false).code, OcfExitCode::err_generic);
  EXPECT_EQ(result_of_status(call, true).code, OcfExitCode::success);
}

}  // namespace
}  // namespace mainstay::agent

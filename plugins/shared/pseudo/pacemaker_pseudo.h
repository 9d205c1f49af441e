// SPDX-License-Identifier: Apache-2.0
// What Pacemaker's own pseudo agents (ocf:pacemaker:Dummy and Stateful) have in common.
#pragma once

#include "core/agent/mainstay_agent.h"

namespace mainstay::pseudo {

inline constexpr agent::Parameter kEnvironmentFile{
    .name = "envfile",
    .shortdesc = "Environment dump file",
    .longdesc =
        "A file to which the OCF script appends its environment at each action. If set, mainstay "
        "runs the OCF script.",
    .default_value = "",
    .reloadable = true};

/// Whether kEnvironmentFile is set; then script_wanted() is the answer to every action.
inline bool needs_script(const agent::ActionContext& context) {
  return !context.parameter(kEnvironmentFile.name).empty();
}

inline agent::ActionResult script_wanted() {
  return agent::ActionResult::decline("envfile requires the OCF script");
}

}  // namespace mainstay::pseudo

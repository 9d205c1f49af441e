// SPDX-License-Identifier: Apache-2.0
// Carries out the rolling reboot that the CIB records. Every step can be repeated without harm, so
// the work can be interrupted at any point and resumed on any node.
#pragma once

#include "core/hosts/cluster_hosts.h"
#include "core/operations/reboot_steps.h"
#include "core/procedures/observation.h"

namespace mainstay::cli {

/// The plan for each record, each from the state in `at`. Errors: an unknown node.
Result<std::vector<operations::RebootPlan>> plan_reboots(
    const Snapshot& at, const std::vector<operations::RebootRecord>& records);

/// Requires root. Errors: a node cannot be reached, or its mainstay is too old to reboot it.
Status check_reboot_access(const Strings& nodes, Way way);

/// Requires root. Returns when no record is left, or when the local node is about to reboot; then
/// another node continues. Errors: a step was refused, has failed or was interrupted.
Status continue_rolling_reboot(const Invocation& invocation, ClusterWatch& watch, Way way);

/// Continues the rolling reboot in a systemd unit on `node`. Requires root.
Status continue_in_background(const std::string& node, Way way);

}  // namespace mainstay::cli

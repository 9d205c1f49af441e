// SPDX-License-Identifier: Apache-2.0
// Changes of a cluster's fencing devices and of their topology.
#pragma once

#include "core/agent/agent_info.h"
#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// The parameters of a device with that agent: with pcmk_*, and without those that the cluster
/// sets.
agent::AgentInfo as_device(agent::AgentInfo info);

/// LEVEL TARGET DEVICE…; a target is [node%]NODE, regexp%PATTERN or attrib%NAME=VALUE.
Result<CibChange> add_fencing_level(const cib::Document& cib, const Strings& typed, bool force);
/// LEVEL [target TARGET] [stonith DEVICE…].
Result<CibChange> remove_fencing_level(const cib::Document& cib, const Strings& args);
/// [target TARGET] [stonith DEVICE…]; without them, every level.
Result<CibChange> clear_fencing_levels(const cib::Document& cib, const Strings& args);
/// Adds to `change` what takes these devices out of all levels.
void release_fencing_levels(CibChange& change, const cib::Document& cib, const Strings& devices);

/// "Target: node1" and its levels below; "" if there is no topology.
std::string fencing_levels_text(const cib::Document& cib);

/// Nodes and devices that it names and that do not exist.
Strings fencing_level_faults(const cib::Document& cib);

bool is_in_fencing_level(const cib::Document& cib, const std::string& device);

/// Ids of all devices, in the CIB's order.
Strings device_ids(const cib::Document& cib);

/// A warning if fencing is enabled and `resources` include the last enabled fence device, unless
/// the cluster uses watchdog fencing.
Strings loss_of_fencing(const cib::Document& cib, const Strings& resources);

}  // namespace mainstay::cib_edit

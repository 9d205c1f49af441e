// SPDX-License-Identifier: Apache-2.0
// The fencing history, in the XML of Pacemaker's tools.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "core/ipc/protocol.h"
#include "core/model/cluster_state.h"
#include "core/report/xml_lines.h"

namespace mainstay::report {

/// The nodes that must be fenced, but whose fencing has not begun. Agents wait until no fencing is
/// pending, so these count as pending.
std::vector<std::string> fencings_to_begin(const ipc::ClusterStatus& cluster,
                                           const model::ClusterState& state);

/// Whether the node was fenced at or after `since` (from the epoch), and has not joined again. The
/// second condition keeps an old fencing from counting where the clocks of the nodes differ.
bool is_fenced_since(const ipc::ClusterStatus& cluster, const model::NodeState& node,
                     std::chrono::seconds since);

/// The events of one node, or of all with an empty name: first those that are pending, then the
/// newest.
void add_fence_events(XmlLines& xml, const ipc::ClusterStatus& cluster,
                      const model::ClusterState& state, const std::string& node);

std::size_t count_fence_events(const ipc::ClusterStatus& cluster, const model::ClusterState& state,
                               const std::string& node);

/// The same of all nodes under their heading, which is left out where there are none.
void add_fence_history(XmlLines& xml, const ipc::ClusterStatus& cluster,
                       const model::ClusterState& state);

}  // namespace mainstay::report

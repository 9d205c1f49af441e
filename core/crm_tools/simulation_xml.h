// SPDX-License-Identifier: Apache-2.0
// The XML output of crm_simulate, part by part, and the utilization of nodes as text.
#pragma once

#include <string>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/report/xml_lines.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::cli::crm {

/// <cluster_status> or <revised_cluster_status>, with attributes of nodes and failures if wanted.
void add_cluster_status(report::XmlLines& xml, const char* name, const model::ClusterState& state,
                        bool attributes, bool fail_counts);
/// <allocations>, <utilizations> or both in one, as is wanted.
void add_assignment(report::XmlLines& xml, const model::ClusterState& state,
                    const scheduler::PlacementTrace& trace, bool scores, bool utilization);
/// <actions>: what changes.
void add_decisions(report::XmlLines& xml, const std::vector<model::Decision>& decisions);
/// <transition>: what was done, in that order.
void add_transition(report::XmlLines& xml, const model::TransitionGraph& graph,
                    const std::vector<int>& fired);

/// "Original: node1 capacity: cpu=8", what each resource uses of it, and what is left.
std::string utilization_text(const model::ClusterState& state,
                             const scheduler::PlacementTrace& trace);

}  // namespace mainstay::cli::crm

// SPDX-License-Identifier: Apache-2.0
// The status as crm_mon and crm_simulate print it: nodes, resources, failed operations.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/model/attribute.h"
#include "core/model/cluster_state.h"

namespace mainstay::report {

/// What is told of; an empty set: all.
struct Selection {
  std::set<std::string> resources{};  ///< these, what they are part of, and what they consist of
  std::set<std::string> nodes{};

  bool has_node(const std::string& name) const { return nodes.empty() || nodes.contains(name); }
};

struct StatusOptions {
  bool show_pending = true;        ///< "Starting", "Monitoring"
  bool show_inactive = true;       ///< resources that run nowhere
  bool show_active = true;         ///< those of which all runs
  bool show_nodes = true;          ///< where a primitive runs
  bool failed_operations = false;  ///< append the "Failed Resource Actions" section
  bool detail = false;             ///< ids of nodes, each instance of a clone by itself
  bool brief = false;              ///< how many resources of a kind are active
  Selection only{};
};

/// "  * Node List:" … "  * Full List of Resources:" … as crm_simulate prints it.
std::string cluster_status_text(const model::ClusterState& state, const StatusOptions& options);

/// The lines of the node list, without their heading: "* Online: [ node1 node2 ]".
std::vector<std::string> node_lines(const model::ClusterState& state,
                                    const StatusOptions& options = {});

/// The same with the resources that each node runs.
std::vector<std::string> node_resource_lines(const model::ClusterState& state,
                                             StatusOptions options);

/// The ids of the selected resources, as histories and failures name them.
bool is_selected(const model::ClusterState& state, int resource, const Selection& only);

/// Configured primitives, each instance of a clone by itself.
struct InstanceCounts {
  int all = 0;
  int disabled = 0;
  int blocked = 0;
};
InstanceCounts count_instances(const model::ClusterState& state);

/// The lines of the resource list, nested ones indented by two blanks per level:
/// "* VIP\t(ocf:heartbeat:IPaddr2):\t Started node1".
std::vector<std::string> resource_lines(const model::ClusterState& state,
                                        const StatusOptions& options);

/// The line of a primitive without a bullet: "VIP\t(ocf:heartbeat:IPaddr2):\t Started".
std::string primitive_text(const model::ClusterState& state, int resource);

/// "* Web_monitor_10000 on node1 'not running' (7): call=12, status='complete', …"
/// Each is followed by the agent's error output in `reports`.
std::vector<std::string> failed_operation_lines(const model::ClusterState& state,
                                                const model::PrivateAttributes& reports = {});

/// The same for one failed action.
std::vector<std::string> failure_lines(const model::ClusterState& state,
                                       const model::FailedOperation& failed,
                                       const model::PrivateAttributes& reports);

/// An interval as Pacemaker's tools show it: "10s", "1m30s", "1.500s", "100ms", "1d2h".
std::string interval_text(Duration interval);

}  // namespace mainstay::report

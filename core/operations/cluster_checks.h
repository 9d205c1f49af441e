// SPDX-License-Identifier: Apache-2.0
// The checks that require a cluster configuration: agents, units, fence devices and failover.
#pragma once

#include "core/fencing/device.h"
#include "core/forecast/forecast.h"
#include "core/operations/findings.h"
#include "core/operations/node_facts.h"

namespace mainstay::operations {

/// A fence device that a node may use, and the nodes against which it may use it.
struct DeviceUse {
  fencing::Device device;
  Strings targets;
};

/// The things that one node must inspect.
struct Inspections {
  /// One resource for each agent, then one for each further set of paths among its parameters.
  std::vector<AgentFact> agents;
  /// The systemd resources, which are inspected together instead of through their agent.
  std::vector<AgentFact> unit_agents;
  /// The units that would start a resource without the cluster. They matter on every node.
  std::vector<UnitFact> units;
  std::vector<DeviceUse> devices;
};

/// `state` was read from `cib`. A node that the CIB does not list may run every resource.
Inspections inspections_for(const cib::Document& cib, const model::ClusterState& state,
                            const std::string& node);

/// Judges the facts of `node` for the checks agents, units and fencing.
Findings check_resources(const forecast::Situation& cluster, const std::string& node,
                         const ResourceFacts& facts);

/// A notice from a sentence of cib_edit::hazards() or ResourceFacts::hazards.
Finding hazard_finding(const std::string& hazard);

/// The errors of `verify`, and mistakes in the configuration of fencing.
Findings check_configuration(const forecast::Situation& cluster);

/// Forecasts the loss of each online node.
Findings check_failover(const forecast::Situation& cluster);

/// The remote and guest nodes to which a running cluster is not connected.
Findings check_remote_nodes(const model::ClusterState& state);

}  // namespace mainstay::operations

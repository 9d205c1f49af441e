// SPDX-License-Identifier: Apache-2.0
// The configuration that a scenario's settings describe.
#pragma once

#include <chrono>
#include <string>

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

inline constexpr std::chrono::seconds kMonitorInterval{10};
inline constexpr std::chrono::seconds kWatchdogTimeout{5};
inline constexpr std::chrono::seconds kFailureTimeout{30};
inline constexpr const char* kPromotable = "DB";
inline constexpr const char* kPing = "ping";

NodeId node_count(const Scenario& scenario);
/// The remote nodes, the guest node and the bundle's replica, as far as the scenario has them.
std::vector<NodeId> remote_ids(const Scenario& scenario);
/// The resource that contains that node; empty if it is not a guest.
std::string container_of(NodeId id);
/// The configured resource on which the connection to a remote or guest node depends.
std::string provider_of(NodeId id);
bool has_fencing(const Scenario& scenario);
bool has_watchdog(const Scenario& scenario);
/// Whether self-healing clears the failures of every resource, during the whole run.
bool heals_itself(const Scenario& scenario);
/// The ids of the fabric fence devices. Each one controls one path to the shared data.
Args fabric_devices(const Scenario& scenario);
/// The ids of the primitives that steps may name.
Args configured_services(const Scenario& scenario);
/// The group or clone that initially contains the primitive, or else the primitive.
std::string outermost_resource(const std::string& primitive);

/// Without the commands of the setup.
std::string initial_cib(const Scenario& scenario);

}  // namespace mainstay::simulation

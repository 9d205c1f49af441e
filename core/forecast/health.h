// SPDX-License-Identifier: Apache-2.0
// Whether each service is up, degraded or down. Every report and procedure uses this verdict.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/forecast/forecast.h"

namespace mainstay::forecast {

enum class Condition : std::uint8_t {
  up,
  degraded,  ///< It works, but has lost redundancy that was configured.
  down,
};

/// Why a service cannot fail over, although it is configured to.
enum class Obstacle : std::uint8_t {
  none,
  no_node,     ///< The other nodes are offline, or are excluded by bans, failures or attributes.
  no_replica,  ///< No other instance may be promoted.
  no_fencing,  ///< Its node cannot be fenced.
  no_quorum,   ///< The other nodes would lose quorum.
};

struct ServiceHealth {
  bool is_down = false;
  /// Whether it would be up after the loss of any one node. None: it is down, or was not simulated.
  std::optional<bool> survives = {};
  Obstacle obstacle = Obstacle::none;
  std::string node = {};  ///< whose loss it would not survive
  int instances = 0;      ///< These two are set only if an instance is missing.
  int expected_instances = 0;
  BrokenReplicas broken = {};

  bool lacks_instance() const { return instances < expected_instances; }
  Condition condition() const;
};

/// By the ID of each enabled clone and bundle, and of each enabled primitive outside them.
using Health = std::map<std::string, ServiceHealth>;

/// Simulates the loss of each node with the real scheduler and the real choice of fence devices. A
/// service is degraded if it fares worse than it would in the repaired cluster (repaired.h). So
/// standby and constraints never degrade a service.
///
/// The cost is limited. In a large cluster, only clones and resources with a failure or a ban are
/// simulated; for the others, only fencing and quorum are checked.
Health health_of(const Situation& cluster);

/// The health after the cluster has completed its pending actions. Empty for a large cluster.
/// `cluster.state` may be that of the CIB before a change.
Health health_when_settled(const Situation& cluster);

/// The IDs of the services in that condition, sorted.
Strings services_in(const Health& health, Condition condition);

/// The number of working instances of each service.
std::map<Service, int> count_instances(const model::ClusterState& state);

/// For example, "runs only 1 of 2 instances and cannot fail over: node1 cannot be fenced".
std::string degradation_text(const ServiceHealth& service);

}  // namespace mainstay::forecast

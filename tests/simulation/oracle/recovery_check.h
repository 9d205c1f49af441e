// SPDX-License-Identifier: Apache-2.0
// Decides which resources must run, from the configuration and the true state of the world.
#pragma once

#include "tests/simulation/oracle/check.h"
#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

inline constexpr Exception kBlockedStop = "clone-min blocks a stop";

struct World;

/// Checks each resource that must run on the partition `members`.
Checks check_resources(World& world, const Configuration& configuration, const NodeSet& members);
/// Names a reason, such as maintenance, why the cluster may leave the resource as it is.
Exception freeze_of(World& world, const Configuration& configuration, const NodeSet& members,
                    const std::string& resource);
/// Whether the configuration may keep the connection of a remote or guest node from running.
bool may_stay_offline(World& world, const Configuration& configuration, const NodeSet& members,
                      NodeId remote);

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Decides which resources must run, from the configuration and the true state of the world.
#pragma once

#include <string>

#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

struct World;

/// Names a resource that does not run as it must on the partition `members`; empty if all do.
std::string missing_resource(World& world, const Configuration& configuration,
                             const NodeSet& members);
/// Whether the configuration may keep the connection of a remote or guest node from running.
bool may_stay_offline(World& world, const Configuration& configuration, const NodeSet& members,
                      NodeId remote);

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Runs `mainstay cluster …` by interpreting the real procedures of core/hosts.
#pragma once

#include <functional>

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Node;
struct World;

/// `args` is `cluster start|stop [--all]` or `cluster node add|remove NODE [--start]`. Calls
/// `on_exit` whatever the result is.
void run_cluster_command(World& world, Node& node, const Args& args, std::function<void()> on_exit);

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Runs a command that edits the CIB as the command line does: it reads the CIB from the local
// daemon, builds the edits with core/cib_edit, and sends them a little later.
#pragma once

#include <functional>

#include "core/cib_edit/snapshot.h"
#include "core/ipc/protocol.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Node;
struct World;

/// What a command on this node reads. The node's daemon must have a controller.
cib_edit::Snapshot read_snapshot(const Node& node);

/// The command line prints everything after the version as a warning.
bool has_warning(const ipc::Reply& reply);

/// The text of the CIB after the commands have edited it as a file.
Result<std::string> after_commands(const std::string& cib, const std::vector<Args>& commands);

/// Calls `on_success` if the command exits with status 0.
void run_cib_command(World& world, Node& node, const Args& args, std::function<void()> on_success);

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Commands that mainstay-session runs for a remote user.
#pragma once

#include "core/client/command.h"
#include "core/client/invocation.h"

namespace mainstay::cli {

/// Errors are then printed with their numeric codes, and a change with its version.
bool is_remote_session();

/// Whether it only queries or changes the cluster. Access to files, agents' actions and other hosts
/// requires a local login.
bool is_allowed_remotely(const Command& command, const Invocation& invocation);

}  // namespace mainstay::cli

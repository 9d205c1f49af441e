// SPDX-License-Identifier: Apache-2.0
// Commands that mainstay-session runs for somebody who is not at this host.
#pragma once

#include "core/client/command.h"
#include "core/client/invocation.h"

namespace mainstay::cli {

/// Then errors are told with the numbers of our codes, and a change with its version.
bool is_remote_session();

/// Whether it asks or changes the cluster alone. Files, agents' actions and other hosts are for who
/// is at a host.
bool is_allowed_remotely(const Command& command, const Invocation& invocation);

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// Confirmation of commands that take a cluster out of service.
#pragma once

#include <optional>
#include <string>

#include "core/client/invocation.h"

namespace mainstay::cli {

/// Prints `consequence` as a warning, and prompts unless --force or --yes was given. A missing
/// terminal is a refusal. Returns whether to proceed; a refusal has been printed.
bool confirm(const Invocation& invocation, const std::string& consequence);

/// The same for a command whose --force has another meaning.
bool require_confirmation(const Invocation& invocation, const std::string& consequence);

/// A warning, if the local corosync reports that the nodes that remain after `nodes` have stopped
/// lose quorum. Nothing in every other case, including a local corosync that does not run.
std::optional<std::string> quorum_loss(const Strings& nodes);

/// confirm() with that warning, if there is one.
bool confirm_quorum_loss(const Invocation& invocation, const Strings& nodes);

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// Units that systemd can start on its own, although the cluster manages them.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

/// Warnings if `agent` is a unit that is enabled at boot on this node, or is triggered by a socket,
/// timer or path unit that `cib` does not manage. Empty if systemd does not respond.
Strings unit_activation_warnings(const cib::Document& cib, const model::AgentName& agent);

/// The same for all resources of `cib`.
Strings unit_activation_warnings(const cib::Document& cib);

}  // namespace mainstay::cli

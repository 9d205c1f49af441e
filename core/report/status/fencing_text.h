// SPDX-License-Identifier: Apache-2.0
// The fencing history as text, in the wording of Pacemaker's tools.
#pragma once

#include <string>
#include <vector>

#include "core/fencing/record.h"

namespace mainstay::report {

/// "turning off of node2 by node1 for mainstayd@node1 successful at DATE"; a failure with why.
std::string fencing_text(const fencing::PastFencing& past);
/// The same of one under way, with what runs and what has failed: "reboot of node2 pending: …".
std::string fencing_text(const fencing::Fencing& fencing);

/// The last failure of each node that was not fenced since.
std::vector<std::string> failed_fencings(const std::vector<fencing::PastFencing>& past);

std::vector<std::string> pending_fencings(const std::vector<fencing::Fencing>& fencings);

/// The newest first; of one node, or of all with an empty name.
std::vector<std::string> fencing_history(const std::vector<fencing::PastFencing>& past,
                                         const std::string& node);

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
// Finds the actions in the history that have left their resources in an unknown state.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

/// The resources with a pending action on one of `nodes` that changes their state.
std::vector<std::string> pending_changes(const Document& document,
                                         const std::set<std::string>& nodes);

/// Whether the last action of the resource on the node is a stop that has failed.
bool has_failed_stop(const Document& document, const std::string& node,
                     const std::string& resource);

}  // namespace mainstay::cib

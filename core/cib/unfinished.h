// SPDX-License-Identifier: Apache-2.0
// Finds the actions in the history that have left their resources in an unknown state.
#pragma once

#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

/// The entry of an lrm_resource for its last action or probe; null if it has none.
pugi::xml_node last_action_of(const pugi::xml_node& history);

/// Call it before the action with this transition key is recorded as pending. The edit then
/// restores the present entry of the last action. It fails if the pending entry is no longer there.
Edit pending_reversal(const Document& document, const std::string& node,
                      const std::string& resource, const std::string& key);

/// The resources that have a pending change on that node, or whose last action there is a demotion
/// or a stop that has not succeeded.
std::vector<std::string> unconfirmed_changes(const Document& document, const std::string& node);

/// Whether a live migration to this remote node has begun, and the node may believe that it runs
/// nothing. It learns of the migration only with migrate_from.
bool may_miss_arrival(const Document& document, const std::string& node);

/// Whether the last action of the resource on the node is a stop that has failed.
bool has_failed_stop(const Document& document, const std::string& node,
                     const std::string& resource);

}  // namespace mainstay::cib

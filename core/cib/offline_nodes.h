// SPDX-License-Identifier: Apache-2.0
// What the status section proves about nodes that cannot be probed.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

/// The ids of nodes that were fenced or left cleanly, and have not joined since.
std::set<std::uint32_t> cleanly_down_nodes(const Document& document);

/// Whether the node's history has a resource that was not seen to stop.
bool may_run_resources(const Document& document, const std::string& node);

/// The same for one resource.
bool may_run_resource(const Document& document, const std::string& node,
                      const std::string& resource);
/// The first node for which that is true; empty if there is none.
std::string node_that_may_run(const Document& document, const std::string& resource);

/// Call it before the history of `source` is erased. A live migration from there may have ended
/// after its target stopped the resource, so the target must be probed again.
void forget_migration_targets(Document& document, const std::string& source);

/// Removes the state of all other cluster nodes. Only for a copy that is used for one plan.
void forget_other_nodes(Document& document, const std::string& node);

/// A copy of one lrm_resource element.
struct SavedHistory {
  std::string node;
  std::string resource;
  std::string xml;
};

/// The histories of resources that may be active on nodes other than the `online` ones.
std::vector<SavedHistory> active_histories(const Document& document,
                                           const std::set<std::string>& online);

/// Puts back those that are missing, unless their node's state was removed entirely.
void restore_histories(Document& document, const std::vector<SavedHistory>& histories);

}  // namespace mainstay::cib

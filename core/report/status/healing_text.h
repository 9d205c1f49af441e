// SPDX-License-Identifier: Apache-2.0
// What self-healing does next, for `status` and `explain`.
#pragma once

#include <string>
#include <vector>

#include "core/base/json.h"
#include "core/base/words.h"
#include "core/healing/sites.h"

namespace mainstay::report {

using HealingSites = std::vector<healing::Site>;

/// The sentences about one site: its flapping and its next step. Empty if it has neither.
Strings healing_lines(const model::ClusterState& state, const healing::Site& site);

/// Those of all sites that need a reader's attention. A long list is cut, and ends with a count.
Strings healing_notices(const model::ClusterState& state, const HealingSites& sites);

/// Null if the resource has no site on that node.
const healing::Site* site_of(const HealingSites& sites, const model::Resource& resource, int node);

/// Whether the failures there are over, and are kept only to prevent a move. They do not affect the
/// health, because the node is tried as soon as the resource needs it.
bool is_dormant(const healing::Site* site);

OrderedJson healing_json(const model::ClusterState& state, const HealingSites& sites);

}  // namespace mainstay::report

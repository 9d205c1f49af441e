// SPDX-License-Identifier: Apache-2.0
// Agents that give a replica a promotion score only when the promoted instance is gone.
#pragma once

#include <pugixml.hpp>

#include "core/model/attribute.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// Writes the promotion scores that such agents would set next into the CIB of `state`. Returns
/// false if there are none.
bool assume_elections(pugi::xml_node cib, const model::ClusterState& state);

/// Whether the instance has started without a promoted one, and its agent therefore holds the
/// election only when all instances are running.
bool awaits_all_instances(const model::ClusterState& state, const model::Resource& instance,
                          const model::PrivateAttributes& attributes);

}  // namespace mainstay::forecast

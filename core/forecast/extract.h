// SPDX-License-Identifier: Apache-2.0
// The part of a large CIB that decides the fate of some resources.
#pragma once

#include <optional>
#include <set>

#include "core/cib/document.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// A copy of `cib` whose only resources are the outermost resources `wanted`, those on which they
/// depend, the fence devices, and the connections to remote nodes. `state` is that of `cib`.
/// Nothing if these are more than `limit` resources, with all members and instances counted.
std::optional<cib::Document> extract(const cib::Document& cib, const model::ClusterState& state,
                                     const std::set<int>& wanted, std::size_t limit);

}  // namespace mainstay::forecast

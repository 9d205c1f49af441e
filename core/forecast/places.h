// SPDX-License-Identifier: Apache-2.0
// Where resources run, and whether that is what was meant.
#pragma once

#include <string>

#include "core/cib_edit/cib_change.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// The nodes where anything of the resource is active, or `promoted`; each once.
Strings active_nodes(const cib::Document& cib, const model::ClusterState& state,
                     const std::string& resource, bool promoted = false);
/// The same for who has no state at hand. Errors: the CIB cannot be read.
Result<Strings> active_nodes(const cib::Document& cib, LocalTime now, const std::string& resource,
                             bool promoted = false);

/// "is running on node 'node1'", "is not running on any node".
std::string whereabouts_text(const Strings& nodes, bool promoted = false);

/// A sentence for each resource. Errors: Errc::conflict lists those that are not as expected, and
/// the command that explains why. `state` was read from `cib`.
Result<Strings> outcomes(const cib::Document& cib, const model::ClusterState& state,
                         const std::vector<cib_edit::Expectation>& expected);

}  // namespace mainstay::forecast

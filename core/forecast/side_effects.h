// SPDX-License-Identifier: Apache-2.0
// The effects of a change, or of the loss of stickiness, on other resources.
#pragma once

#include <map>
#include <string>

#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// Which resources other than `meant` that change would stop, restart, demote or, with
/// `also_moved`, move.
Result<Strings> others_disturbed(const cib::Document& cib, const cib::Change& change,
                                 const Strings& meant, LocalTime now, bool also_moved = true);

/// Which resources would be elsewhere if none held on to its node: the outermost ones, and where.
std::map<std::string, std::string> better_places(const cib::Document& cib,
                                                 model::ClusterState state);

}  // namespace mainstay::forecast

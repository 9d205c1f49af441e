// SPDX-License-Identifier: Apache-2.0
// Joins the histories that the nodes have recorded into one.
#pragma once

#include <vector>

#include "core/history/fact.h"
#include "core/history/journal.h"

namespace mainstay::history {

/// For each period, takes the facts of one node: one with quorum, and of those the one that went on
/// recording longest. A duration is thus measured by one clock, and the survivor of a partition
/// prevails. Times never decrease. Nothing is known from a Kind::end to the next Kind::checkpoint.
/// `live`: the nodes whose mainstayd is known to be a member at `now`.
std::vector<Fact> splice(const report::JournalLines& journals, const Strings& live, WallTime now);

}  // namespace mainstay::history

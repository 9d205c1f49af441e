// SPDX-License-Identifier: Apache-2.0
// `mainstay availability`: the uptime and downtime of each resource in a period.
#pragma once

#include <string>

#include "core/history/chronicle.h"

namespace mainstay::history {

/// A table, with the longest downtime first.
std::string availability_text(const Chronicle& chronicle);
/// The same totals, and all that a timeline shows: placements, outages, offline nodes and fencing.
std::string availability_json(const Chronicle& chronicle);

}  // namespace mainstay::history

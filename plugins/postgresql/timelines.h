// SPDX-License-Identifier: Apache-2.0
// Positions in PostgreSQL's write-ahead log (WAL), and the histories of timelines. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "plugins/postgresql/synchronous_set.h"

namespace mainstay::postgresql {

using Timeline = std::uint32_t;

/// Reads "16/B374D848". 0 for any other text.
Position parse_position(std::string_view text);
std::string position_text(Position position);

/// The first position in a WAL file. Nothing if `name` is not that of a WAL file.
std::optional<Position> segment_start(std::string_view name, std::uint64_t segment_size);

struct HistoryEntry {
  Timeline timeline = 0;
  Position end = 0;
};
/// The oldest timeline first. The last one has no end.
using History = std::vector<HistoryEntry>;

/// "00000002.history"
std::string history_file(Timeline timeline);
/// `text` is the content of that file. Timeline 1 has none.
History parse_history(Timeline timeline, std::string_view text);

/// The position up to which both histories have the same WAL. Data that has reached a later one has
/// diverged. The numbers must denote the same timelines on both sides.
Position fork_point(const History& one, const History& other);

}  // namespace mainstay::postgresql

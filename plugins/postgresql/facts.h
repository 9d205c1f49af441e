// SPDX-License-Identifier: Apache-2.0
// The three things that the agent stores or sends, and their text. Pure.
//
// Each is one line of NAME=VALUE words. Unknown names are ignored, so later releases can add some.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "plugins/postgresql/synchronous_set.h"
#include "plugins/postgresql/timelines.h"

namespace mainstay::postgresql {

/// The value of the cluster's record.
struct Database {
  std::uint64_t system = 0;  ///< PostgreSQL's system identifier
  int major = 0;
  std::string epoch = {};  ///< random; new with the first start and with each `adopt`
  bool is_adopted = false;
  /// The random IDs of the promotions whose timelines the primary knows, the latest last. Two
  /// promotions that do not know of each other can choose the same timeline number.
  std::vector<std::string> promotions = {};
  SynchronousSet set = {};
  bool operator==(const Database&) const = default;
};

enum class Phase {
  stopped,
  starting,
  standby,  ///< it has replayed its own WAL
  streaming,
  primary,
  repairing,
  blocked,
  unrecorded,  ///< it was promoted outside the cluster, and may have commits that no member has
};

enum class Contents {
  unknown,
  none,
  unused,  ///< as initdb has left it
  used,
};

/// What an instance shares with the others.
struct Report {
  Phase phase = Phase::stopped;
  std::string address = {};
  int port = 0;
  std::string verifier = {};   ///< of the password of its role
  std::string promotion = {};  ///< of a primary: its own
  std::string access = {};     ///< a digest of its pg_hba.conf

  // Only while there is no record
  Contents contents = Contents::unknown;
  std::uint64_t system = 0;
  Timeline timeline = 0;
  Position position = 0;
  bool was_primary = false;

  bool has_tls = false;  ///< of a server with a port
  bool operator==(const Report&) const = default;
};

enum class Repair {
  none,
  rewind_due,
  copy_due,
  rewinding,  ///< the data is unusable, although its control file looks clean
  moving,     ///< part of the old data has been moved aside
  copying,    ///< the old data is gone, and the copy is not complete
  rewound,    ///< these two last until the server streams
  copied,
};

/// What a node remembers of its data, on its own disk and outside the data directory.
struct Note {
  std::string epoch = {};
  /// The last promotion that the data may have entered. It has done so if it has a timeline after
  /// `timeline_before`. Otherwise it is still in `previous`.
  std::string promotion = {};
  std::string previous = {};
  Timeline timeline_before = 0;

  bool is_writable = false;    ///< from a promotion until the agent has created standby.signal
  bool was_primary = false;    ///< until it follows another primary
  bool is_stranger = false;    ///< the cluster has not made this data, and it has not streamed yet
  bool accepts_label = false;  ///< a backup_label is no sign of a restore

  /// Data that is behind one of these is an older copy.
  Position checkpoint = 0;
  Position position = 0;
  bool is_behind = false;  ///< the server has shown that

  Repair repair = Repair::none;
  bool keeps_data = false;     ///< a copy must never delete the old data
  bool discards_data = false;  ///< a copy deletes the old data first
  std::string aside = {};      ///< the name of the directories that receive the old data
  /// The linked directories, because the links are moved aside too.
  std::string wal_directory = {};
  std::vector<std::string> tablespaces = {};
  bool operator==(const Note&) const = default;

  /// `newest` is the highest timeline of the data.
  const std::string& entered(Timeline newest) const {
    return newest > timeline_before ? promotion : previous;
  }
  /// Whether this node has written the timeline that its control file names. After an interrupted
  /// promotion, that file can name an older timeline than the WAL has.
  bool has_written(Timeline timeline) const { return was_primary && timeline > timeline_before; }
  /// Call this before the data can enter the promotion `id`.
  void may_enter(const std::string& id, Timeline newest) {
    if (id != promotion) {
      previous = entered(newest);
      promotion = id;
      timeline_before = newest;
    }
  }
  void has_entered(const std::string& id) {
    promotion = previous = id;
    timeline_before = 0;
  }
  /// Whether a repair was interrupted, and has left the data unusable.
  bool is_incomplete() const {
    return repair == Repair::rewinding || repair == Repair::moving || repair == Repair::copying;
  }
};

std::string encode(const Database& database);
std::string encode(const Report& report);
std::string encode(const Note& note);

const char* phase_name(Phase phase);

/// Nothing if the text is not of this kind.
std::optional<Database> decode_database(std::string_view text);
std::optional<Report> decode_report(std::string_view text);
std::optional<Note> decode_note(std::string_view text);

}  // namespace mainstay::postgresql

// SPDX-License-Identifier: Apache-2.0
// Decides which data is the database, and what may be done with all other data. Pure.
#pragma once

#include <map>
#include <string>

#include "plugins/postgresql/facts.h"

namespace mainstay::postgresql {

/// A data directory, from its files or from its server.
struct Data {
  Contents contents = Contents::none;
  bool exists = false;  ///< the directory
  std::uint64_t system = 0;
  int major = 0;
  bool is_clean = false;        ///< it was shut down properly
  bool is_closed = false;       ///< as a primary, so its WAL ends with the checkpoint
  bool may_be_unused = false;   ///< it had no objects of users at the checkpoint
  bool has_crashed = false;     ///< as a primary
  bool is_standby = false;      ///< it has standby.signal
  bool has_label = false;       ///< backup_label
  bool is_in_recovery = false;  ///< it has recovery.signal
  Position checkpoint = 0;
  Timeline timeline = 0;    ///< of `position`
  Position position = 0;    ///< the data may contain changes up to here, and its WAL may go further
  Position end_of_wal = 0;  ///< no replica can be further, if it was shut down as a primary
  Timeline newest = 0;      ///< the highest timeline with a history file
  std::uint64_t segment_size = 0;
  /// The primary's values of the settings that must not be lower on a standby.
  std::map<std::string, std::uint64_t> limits = {};
  std::string problem = {};  ///< why the contents are unknown
};

struct FirstPrimary {
  std::string node = {};    ///< empty if there is none
  std::string reason = {};  ///< why there is none
  bool needs_person = false;
};

/// `reports` has every node that may have data. One that has not reported has unknown contents.
FirstPrimary first_primary(const std::map<std::string, Report>& reports);

enum class Verdict {
  run,  ///< as a standby. Its position decides whether it can follow the primary
  rewind,
  copy,
  copy_and_keep,  ///< the data may have commits that the primary lacks
  // An administrator must decide about these.
  missing,
  unreadable,
  foreign,
  restored,
  used_elsewhere,  ///< a copy that was a primary outside this cluster
  unrecorded,      ///< see Phase::unrecorded
};

Verdict judge_data(const Data& data, const Note& note, const Database& database,
                   const std::string& self);

/// Whether the data, which may run, can continue the recorded promotion on its own timeline. This
/// node has then written it last, and has shut it down. Adopted data may be an old copy, whose
/// timeline others have continued.
bool may_resume(const Data& data, const Note& note, const Database& database,
                const std::string& self);

/// The record for the promotion `id` of data that has entered the promotion `entered`.
Database with_promotion(Database database, SynchronousSet set, const std::string& entered,
                        const std::string& id);

}  // namespace mainstay::postgresql

// SPDX-License-Identifier: Apache-2.0
// The synchronous set of a replicated database: every member has every acknowledged commit, so any
// member may be promoted. Pure. tests/model/synchronous_set.pml specifies these rules.
//
// Each decision follows from the cluster's record and from the servers, so the agent may be
// interrupted at any point.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>

namespace mainstay::postgresql {

using Nodes = std::set<std::string>;
/// A position in the log of the current primary.
using Position = std::uint64_t;

enum class Mode {
  sync,    ///< the set may shrink to the primary
  strict,  ///< commits wait while the primary has no replica
  async,   ///< commits never wait
};

struct SynchronousSet {
  std::string primary;
  Nodes members;  ///< including the primary
  /// Replicas that are being added. Commits wait for them, but they may lack earlier ones. They are
  /// recorded because a write of the record can take effect after its agent was interrupted.
  Nodes candidates = {};
  /// False in the mode async. The members are then only the replicas within the lag limit.
  bool is_synchronous = true;
  bool operator==(const SynchronousSet&) const = default;
};

/// The set as the cluster stores it. Every function requires one that the cluster reports as
/// durable. Without that, the agent must change nothing.
struct RecordedSet : SynchronousSet {
  std::uint64_t version = 0;
};

/// The replicas that must confirm a commit.
struct WaitList {
  Nodes replicas;
  /// No replica is listed, and commits must wait nevertheless.
  bool is_blocked = false;
  bool operator==(const WaitList&) const = default;
};

WaitList commits_wait_for(const SynchronousSet& set, Mode mode);

/// A replica that streams from the primary and confirms its log in time.
struct Replica {
  Position flushed = 0;
  bool is_close = false;  ///< within the lag limit
};

/// The primary's position at a time when the list of that version was in effect.
struct Barrier {
  std::uint64_t version = 0;
  Position position = 0;
};

struct Primary {
  WaitList configured;
  std::optional<Barrier> barrier;  ///< must be dropped when `configured` changes
  std::map<std::string, Replica> replicas;
};

namespace step {
struct None {};
/// A compare-and-set against the version that was read.
struct Write {
  SynchronousSet set;
};
struct Configure {
  WaitList list;
};
/// Proves that commits wait for the configured list, and only then reads the Barrier.
struct Confirm {};
}  // namespace step
using Step = std::variant<step::None, step::Write, step::Configure, step::Confirm>;

/// The next step of the agent on `self`, whose server accepts writes. There is none if the record
/// names another primary.
Step next_step(const RecordedSet& record, Mode mode, const std::string& self,
               const Primary& server);

/// Nothing if a promotion of `self` could lose an acknowledged commit that the mode protects.
std::optional<int> promotion_score(const SynchronousSet& set, Mode mode, const std::string& self);

/// The set that must be durable before `self` is promoted, or nothing if it has no score. The list
/// of that set must then be in effect before the server accepts writes.
std::optional<SynchronousSet> after_promotion(const SynchronousSet& set, Mode mode,
                                              const std::string& self, const Nodes& responding);

/// Whether a rewind or a copy may change the data of `self`. Its server must have stopped before
/// the record was read, and the record must be the latest one.
bool may_replace_data(const SynchronousSet& set, const std::string& self);

}  // namespace mainstay::postgresql

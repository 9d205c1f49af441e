// SPDX-License-Identifier: Apache-2.0
// The records of the cluster's history. Every member writes all of them to its own journal, so the
// history does not depend on the journal of a failed node.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "core/base/log.h"
#include "core/base/time.h"

namespace mainstay::history {

/// A member writes a line at least this often, which shows that it was still recording.
inline constexpr Duration kHeartbeatInterval = std::chrono::minutes(15);
/// It writes the whole state at least this often, so a reader need not look further back.
inline constexpr Duration kCheckpointInterval = std::chrono::hours(24);

enum class Kind : std::uint8_t {
  checkpoint,  ///< the whole state follows
  alive,
  end,  ///< this member stops recording
  idle,
  quorum,
  changed,  ///< `subject`: the user; `task`: the CIB version

  node,  ///< the state of a node; this and the following kinds have a node as their subject
  joined,
  leaving,
  left,
  daemon_lost,
  lost,
  fencing,
  fenced,
  fencing_failed,

  service,  ///< the state of a service; this and the following kinds have it as their subject
  begun,
  done,
  failed,
  duplicated,  ///< a probe found it on a second node
  stranded,    ///< its node was lost or fenced
};

enum class State : std::uint8_t {
  unknown,
  up,       ///< also an online node, and quorum
  stopped,  ///< also an offline node, and no quorum
  failed,
  disabled,
  removed,
  device,  ///< a fence device, which has no availability
};

/// A fact carries the resulting state of its subject, so a reader may apply it twice.
struct Fact {
  Kind kind = Kind::alive;
  std::string subject{};
  State state = State::unknown;
  std::string node{};
  std::string task{};
  std::string detail{};
  std::string on{};            ///< the nodes that provide the service, separated by commas
  std::string top{};           ///< its outermost group or clone, if it has one
  std::string stack{};         ///< equal for services that constraints connect; empty if none do
  Duration lead{0};            ///< the estimated time from the event to its detection
  WallTime at{};               ///< by the recording node's clock
  std::uint64_t position = 0;  ///< in the order of messages; equal on all members
  std::string host{};          ///< set by the reader: the recording node
  std::string process{};       ///< set by the reader: equal for the changes of one command
  bool is_hidden = false;      ///< set by the reader: the ACLs hide the service

  bool is_about_service() const { return kind >= Kind::service; }
  bool is_about_node() const { return kind >= Kind::node && kind < Kind::service; }
  bool operator==(const Fact&) const = default;
};

/// Removes as many facts from the front as fit into one log line, and returns its fields.
LogFields take_line(std::deque<Fact>& facts);
/// The facts of such a line. It skips fields and kinds of later releases.
std::vector<Fact> facts_in(const LogFields& fields);

/// "Web started on node1". Empty for a fact that only restates or structures the history.
std::string fact_text(const Fact& fact);

}  // namespace mainstay::history

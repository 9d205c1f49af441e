// SPDX-License-Identifier: Apache-2.0
// The record that a mainstayd leaves for its successor on the same boot. The status section is not
// stored, so a restart would otherwise lose this when no other member keeps it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/cib/kept_failures.h"
#include "core/fencing/record.h"
#include "core/model/view.h"
#include "core/planner/migrations.h"
#include "core/records/ledger.h"

namespace mainstay::controller {

using planner::Migration;
using planner::Migrations;

/// RemoteNodes::idle(), as one host of a ring last saw them. Another host's daemon may have run
/// longer, so a node is idle only if all hosts agree.
struct IdleRemotes {
  std::uint32_t hosts = 0;  ///< in the ring
  std::map<std::string, std::string> nodes{};
  bool operator==(const IdleRemotes&) const = default;
};

/// A remote node does not record its own failures.
struct FailuresOfRemote {
  std::string boot{};
  cib::FailureAttributes counts{};
  cib::Failures entries{};
  bool operator==(const FailuresOfRemote&) const = default;
};
using RemoteFailures = std::map<std::string, FailuresOfRemote>;  ///< by node

/// What a join round must know of the snapshot that a daemon has left when it handed over.
struct Resumable {
  std::uint64_t position = 0;  ///< see Replica::position()
  bool knows_all = false;      ///< see InCluster
  std::set<std::uint32_t> members{};
  std::map<std::uint32_t, std::string> sessions{};  ///< of the members and the lost daemons
  bool operator==(const Resumable&) const = default;
};

struct SavedState {
  std::string snapshot{};
  std::string configuration{};  ///< see stored_identity()
  std::string owed{};           ///< an encoded list, see OwedNotifications
  Duration written_at{0};       ///< by the steady clock
  bool operator==(const SavedState&) const = default;
};

struct RestartRecord {
  std::map<std::string, std::string> attributes{};  ///< this node's transient attributes
  std::set<std::string> fenced{};                   ///< see ClusterNodes::fenced()
  std::set<std::string> arriving{};  ///< resources that a live migration may have brought here
  Migrations migrations{};
  /// The fields below are valid only while corosync still has this ring: no node outside it
  /// can have had contact with this one since.
  std::uint64_t ring = 0;
  std::set<std::uint32_t> down{};  ///< nodes outside the ring that are known to run nothing
  std::string tickets{};           ///< see cib::tickets_text(); only if the ring has no other node
  std::vector<fencing::Fencing> power_ons{};  ///< see FencingRecords::power_ons()
  /// See RemoteNodes::idle(); only if the ring has no other node.
  std::map<std::string, std::string> idle_remotes{};
  IdleRemotes shared_idle_remotes{};  ///< if the ring has other nodes

  model::Node node{};  ///< the one that has written this
  std::string session{};
  /// These three forbid starts, so they are valid in any ring.
  cib::Failures failures{};  ///< of this node
  RemoteFailures remote_failures{};
  std::string shutdown_locks{};  ///< see cib::shutdown_locks_text()
  records::Standing standing{};
  std::optional<Resumable> resumable{};
  SavedState state{};  ///< It belongs to `resumable`, and is never sent.
  bool operator==(const RestartRecord&) const = default;
};

/// A CBOR map. Later releases may add keys.
std::string encode(const RestartRecord& record);
/// Unreadable bytes give an empty record, which claims nothing.
RestartRecord decode_restart_record(const std::string& bytes);

}  // namespace mainstay::controller

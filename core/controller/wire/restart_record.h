// SPDX-License-Identifier: Apache-2.0
// The record that a mainstayd leaves for its successor on the same boot. The status section is not
// stored, so a restart would otherwise lose this when no other member keeps it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/fencing/record.h"
#include "core/planner/migrations.h"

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
  bool operator==(const RestartRecord&) const = default;
};

/// A CBOR map. Later releases may add keys.
std::string encode(const RestartRecord& record);
/// Unreadable bytes give an empty record, which claims nothing.
RestartRecord decode_restart_record(const std::string& bytes);

}  // namespace mainstay::controller

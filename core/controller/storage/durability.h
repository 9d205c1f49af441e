// SPDX-License-Identifier: Apache-2.0
// When a change of the configuration may be acknowledged without a warning: only if every
// partition that can have quorum later contains a node that has the change on disk. Pure.
// tests/model/cluster.pml specifies these rules.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/controller/quorum/votes.h"
#include "core/controller/replica/replica.h"
#include "core/model/view.h"

namespace mainstay::controller {

/// Whether a change on the disks of the `holders` reaches every later quorum. `down`: nodes that
/// were fenced or left cleanly.
bool reaches_every_quorum(const model::View& view, const NodeIds& holders, const NodeIds& down);

/// The state of one change.
struct Durability {
  enum class State {
    pending,     ///< more reports are expected
    durable,     ///< acknowledge it
    at_risk,     ///< acknowledge it with a warning
    not_stored,  ///< this node's write failed
  };
  State state = State::pending;
  std::string reason = {};  ///< unless it is durable: what is missing
};

/// The last report of each member about its disk, this node's included.
class Disks {
 public:
  void note(std::uint32_t member, const Stored& report);
  void forget(std::uint32_t member) { disks_.erase(member); }
  void clear() { disks_.clear(); }

  /// Of the configuration with that version, as node `self` sees it.
  Durability assess(const cib::Version& version, std::uint32_t self, const model::View& view,
                    const Replica& replica) const;

  /// Members that have reported neither success nor failure for that version.
  std::vector<std::string> lagging(const cib::Version& version, const Replica& replica) const;
  /// One sentence for each other member whose last write failed.
  std::vector<std::string> failures(std::uint32_t self, const Replica& replica) const;

 private:
  enum class Copy { stored, failed, pending };
  struct Disk {
    Stored success = {};
    Stored failure = {};  ///< without an error if the last write succeeded
  };
  Copy copy_on(std::uint32_t member, const cib::Version& version, const Replica& replica) const;

  std::map<std::uint32_t, Disk> disks_;
};

}  // namespace mainstay::controller

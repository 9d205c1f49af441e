// SPDX-License-Identifier: Apache-2.0
// Confirms that a primary still works. A member does that for its own node, and for the remote
// nodes whose sessions it holds.
#pragma once

#include <cstdint>
#include <string>

#include "core/controller/local/local_operations.h"
#include "core/controller/remote/remote_sessions.h"

namespace mainstay::controller {

class PrimaryChecks {
 public:
  struct Check {
    std::string node{};
    std::string primitive{};
    std::uint64_t number = 0;  ///< on this node, the first call ID that can answer it
  };

  PrimaryChecks(Context& node, LocalOperations& local, RemoteSessions& sessions)
      : node_(node), local_(local), sessions_(sessions) {}

  bool is_in_charge_of(const std::string& node) const;
  /// False for a remote node with the previous release. Also false for the replica of a bundle,
  /// because its name does not show which host has its data.
  bool can_check(const std::string& node) const;
  bool is_monitored(const std::string& node, const std::string& primitive) const;

  Check begin(const std::string& node, const std::string& primitive);
  /// Whether a monitor has found the primary working since begin(). Without a monitor, the history
  /// is the only evidence. It holds if no action is due.
  bool has_passed(const Check& check);

 private:
  Context& node_;
  LocalOperations& local_;
  RemoteSessions& sessions_;
  std::uint64_t remote_checks_ = 0;
};

}  // namespace mainstay::controller

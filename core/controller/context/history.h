// SPDX-License-Identifier: Apache-2.0
// This member's observations for the history of the cluster. Nothing here affects a decision.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class History {
 public:
  using Presence = model::observed::Presence;

  explicit History(Context& node) : node_(node) {}

  /// Ignored until this node has recorded the membership.
  void add(model::observed::Observation observation);
  void record_withdrawals(const RunActions& run);
  /// After each event: records a changed membership, and that the cluster has become idle.
  void record_progress();
  void members_may_differ() { members_may_differ_ = true; }

  /// As last noted.
  const std::map<std::string, Presence>& remote_presence() const { return remote_presence_; }
  /// Returns whether the presence of the remote node has changed.
  bool note_presence(const std::string& name);
  /// An observation lists all nodes, so the remote nodes that arrive between two calls share one.
  void note_arrivals() {
    members_may_differ_ = std::exchange(have_remotes_arrived_, false) || members_may_differ_;
  }

 private:
  Presence presence_of(const model::Node& node) const;

  Context& node_;
  std::optional<model::observed::Membership> observed_members_;  ///< none: not recording
  bool members_may_differ_ = false;
  std::uint64_t observed_idle_ = 0;  ///< the position
  std::map<std::string, Presence> remote_presence_;
  bool have_remotes_arrived_ = false;
};

}  // namespace mainstay::controller

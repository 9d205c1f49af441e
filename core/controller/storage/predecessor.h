// SPDX-License-Identifier: Apache-2.0
// The state that the previous daemon of this boot has left, until this one has joined. A daemon
// that connects to corosync again is its own predecessor. An agent may set its promotion score only
// once, so a lost score never returns.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/context.h"
#include "core/controller/local/own_attributes.h"

namespace mainstay::controller {

class Predecessor {
 public:
  /// `level`: the highest protocol level that this node understands.
  Predecessor(Context& node, OwnAttributes& attributes, int level)
      : node_(node), attributes_(attributes), level_(level) {}

  /// `saved`: when the record was written.
  void take_over(RestartRecord record, WallTime saved);
  /// The executor's records.
  void set_started(std::vector<std::string> resources) { started_ = std::move(resources); }

  // For this node's offer
  bool exists() const { return record_.has_value(); }
  const std::vector<std::string>& started() const { return started_; }
  /// Without what was valid only in another ring.
  std::optional<RestartRecord> record_to_offer() const;
  IdleRemotes idle_remotes_to_offer() const;

  /// The cluster continues from the predecessor's state. record_to_offer() must be resumable, and
  /// no longer is afterwards. Errors: invalid_input.
  struct Resumed {
    Replica replica;
    std::vector<DispatchedAction> owed;
  };
  Result<Resumed> take_state();

  /// The members of the last round, each with its level.
  using Levels = std::map<std::uint32_t, int>;
  /// A session begins. Sends the attributes if a member is too old to take them from the offer.
  void restore_attributes(const Levels& levels);
  /// This node has the cluster's state. Nothing of the predecessor is needed afterwards.
  void complete(const Levels& levels);
  /// This node stops its resources alone.
  void discard_record() { record_.reset(); }
  /// All hosts of the ring have offered theirs.
  void discard_idle_remotes() { idle_remotes_ = {}; }

 private:
  bool is_state_recent() const;
  std::map<std::string, std::string> attributes_to_restore(const Levels& levels) const;
  void adopt_attributes(const Levels& levels);

  Context& node_;
  OwnAttributes& attributes_;
  int level_;
  std::optional<RestartRecord> record_;
  WallTime saved_{};
  SavedState state_;  ///< It is large, and usually a running member has a newer one.
  std::vector<std::string> started_;
  IdleRemotes idle_remotes_;
  std::uint64_t idle_remotes_ring_ = 0;
};

}  // namespace mainstay::controller

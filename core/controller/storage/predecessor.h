// SPDX-License-Identifier: Apache-2.0
// The state that the previous daemon of this boot has left, until this one has joined. A daemon
// that connects to corosync again is its own predecessor. An agent may set its promotion score only
// once, so a lost score never returns.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/context.h"
#include "core/controller/local/own_attributes.h"

namespace mainstay::controller {

class Predecessor {
 public:
  Predecessor(Context& node, OwnAttributes& attributes) : node_(node), attributes_(attributes) {}

  void take_over(RestartRecord record);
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

  /// This node has the cluster's state. Nothing of the predecessor is needed afterwards.
  void complete();
  /// This node stops its resources alone.
  void discard_record() { record_.reset(); }
  /// All hosts of the ring have offered theirs.
  void discard_idle_remotes() { idle_remotes_ = {}; }

 private:
  bool is_state_recent() const;
  void adopt_attributes();

  Context& node_;
  OwnAttributes& attributes_;
  std::optional<RestartRecord> record_;
  SavedState state_;  ///< It is large, and usually a running member has a newer one.
  std::vector<std::string> started_;
  IdleRemotes idle_remotes_;
  std::uint64_t idle_remotes_ring_ = 0;
};

}  // namespace mainstay::controller

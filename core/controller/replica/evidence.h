// SPDX-License-Identifier: Apache-2.0
// A resource that was started on a node stays known until a stop succeeds, a probe does not find
// it, the node is fenced, or an administrator releases it (model::Erasure). This class keeps that
// true when operation history is erased.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/cib/kept_failures.h"
#include "core/controller/replica/replicated_cib.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

using NodeFilter = std::function<bool(const std::string& node)>;

class Evidence {
 public:
  /// `accepts_actions`: whether a node can be probed.
  Evidence(ReplicatedCib& cib, NodeFilter accepts_actions)
      : cib_(cib), accepts_actions_(std::move(accepts_actions)) {}

  /// For a node that runs nothing.
  void forget_history(const std::string& node);
  /// For a node whose daemon has ended in order. Its fence devices have ended with it.
  void forget_fence_devices(const std::string& node);
  /// For a node that may run the resources in its history, and those that it reports as `started`.
  void renew_history(const std::string& node, const std::vector<std::string>& started);
  /// The same for a node whose daemon has restarted. What the history shows of failures is kept.
  /// `recorded` replaces that if the cluster has not followed the node.
  void continue_history(const std::string& node, const std::vector<std::string>& started,
                        const cib::Failures* recorded = nullptr);
  /// Carries out an action of which only_changes_status() is true.
  void clear_history(const DispatchedAction& action);
  /// Marks the target of a live migration. Does nothing for other actions.
  void note_arrival(const DispatchedAction& action);
  /// Also marks a target that was fenced during the migration. It is then probed or fenced again.
  void note_late_arrival(const DispatchedAction& action);
  /// Applies a client's edit. The history of the nodes that are not `online` is the only evidence
  /// of what they run, so it stays. The resources of `present` nodes are marked for a probe.
  Status edit(const EditCib& edit, WallTime sent, const std::set<std::string>& online,
              const NodeFilter& is_present);

  /// By node: the resources whose guarded units an administrator may start there.
  using StartsByHand = std::map<std::string, std::set<std::string>>;
  StartsByHand starts_by_hand(const std::set<std::string>& online) const;
  /// Call it after a change of the configuration. Has those probed that are managed again.
  void look_for(const StartsByHand& before);

  /// Whether a node that was down may run a resource again, since the last call. No plan has
  /// foreseen that.
  bool take_new_doubt() { return std::exchange(has_new_doubt_, false); }

 private:
  void replace_history(const std::string& node, std::vector<cib::ActiveResource> active,
                       const std::vector<std::string>& started);

  ReplicatedCib& cib_;
  NodeFilter accepts_actions_;
  bool has_new_doubt_ = false;
};

}  // namespace mainstay::controller

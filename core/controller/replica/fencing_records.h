// SPDX-License-Identifier: Apache-2.0
// The fencing operations in a replica: those in progress, and past ones.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/controller/replica/cluster_nodes.h"

namespace mainstay::controller {

class FencingRecords {
 public:
  FencingRecords(ReplicatedCib& cib, const ClusterNodes& nodes) : cib_(cib), nodes_(nodes) {}

  /// By target.
  const std::map<std::string, fencing::Fencing>& running() const { return running_; }
  /// Reboots that have succeeded, and whose targets may not be switched on yet; by target.
  const std::map<std::string, fencing::Fencing>& power_ons() const { return power_ons_; }
  /// The oldest first.
  const std::vector<fencing::PastFencing>& past() const { return past_; }
  /// One of running() or power_ons(), or null.
  const fencing::Fencing* by_id(const std::string& id) const;
  /// Whether its target has joined again since it began. The fencing is then needless.
  bool is_back(const fencing::Fencing& fencing) const;
  bool is_being_fenced(const std::string& name) const;

  /// See Replica.
  void apply(const FenceRequested& requested);
  bool apply(const FenceStep& step);
  bool apply(const FenceStepEnded& ended);
  bool apply(const PowerOnEnded& ended, WallTime sent);
  void apply(const ForgetPast& forget);

  struct End {
    std::string session;            ///< of the target when the operation began
    bool is_needless = false;       ///< the target has rejoined, so nothing has failed
    bool may_have_cut_off = false;  ///< a device may have acted, whatever it has reported
  };
  /// Closes the record. None if the message is void.
  std::optional<End> end(const FenceEnded& ended, WallTime sent);
  /// The outcome of the attempts that this node runs is unknown.
  void lose_executor(const std::string& name);
  void add_power_on(const fencing::Fencing& reboot) { power_ons_.emplace(reboot.target, reboot); }
  void forget_cluster();

  void code(Codec& codec);
  void check(Invariants& invariants) const;

 private:
  fencing::Fencing* find(const std::string& id);
  void cancel_power_on(const std::string& target);
  void remember(fencing::PastFencing result, WallTime ended);

  ReplicatedCib& cib_;
  const ClusterNodes& nodes_;
  std::map<std::string, fencing::Fencing> running_;
  std::map<std::string, fencing::Fencing> power_ons_;
  std::vector<fencing::PastFencing> past_;
};

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
// This node's part in fencing operations. The coordinator of an operation is the longest-standing
// member that is not its target: it decides the next step from the replicated record, so that any
// member can take over. The node that a step names runs the device's agent.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/controller/context/context.h"
#include "core/controller/fencing/latecomers.h"
#include "core/fencing/fencing_config.h"
#include "core/fencing/record.h"
#include "core/model/transition_graph.h"
#include "core/planner/situation.h"

namespace mainstay::controller {

class FencingCoordinator {
 public:
  /// The call ids of fence agents begin here, above those of LocalOperations.
  static constexpr std::uint64_t kFirstCall = 1ULL << 62U;

  /// `node` outlives it.
  explicit FencingCoordinator(Context& node) : node_(node) {}

  /// Sends the next steps of the operations that this node coordinates, and runs the steps that are
  /// due here. Call it only while the replica is the cluster's.
  void advance();
  /// A message of this node about that operation was delivered.
  void delivered(const std::string& id) { undelivered_.erase(id); }
  /// After a join round, messages in transit may be void.
  void forget_undelivered() { undelivered_.clear(); }
  /// The step names this node as its executor.
  void accept_step(const FenceStep& step, const std::string& target);
  /// The message that reports an agent's outcome; none if the step is no longer wanted.
  std::optional<FenceStepEnded> agent_finished(const model::ActionOutcome& outcome);

  void note_view();
  /// Sends the request for a fence action of the DC's plan.
  void request(const std::string& id, const model::GraphAction& action);
  /// For the DC's next plan. Arms Timer::fence_retry for the end of the first pause.
  planner::Fencings state_for_plan();
  /// For the DC's report: one sentence for each operation that follows a failed one.
  std::vector<std::string> retries_in_progress() const;
  /// An operation failed. `tried`: it reached a device. May pause further attempts.
  void failed(const fencing::PastFencing& result, bool tried);
  void end_pauses() { pauses_.clear(); }
  void set_starts_at_boot(bool starts) { starts_at_boot_ = starts; }

  void check(Invariants& invariants) const;

 private:
  std::map<std::string, std::string> reasons_against_unfencing() const;

  /// A step that this node must run.
  struct PendingStep {
    std::string id{};
    std::uint64_t number = 0;
    std::string target{};
    TimePoint due{};                          ///< its delay is over
    bool has_kept_quorum = false;             ///< since its delay began
    std::optional<std::uint64_t> call = {};   ///< set once it has begun
    std::optional<std::uint64_t> query = {};  ///< for the power state, during the delay
  };
  /// The DC does not fence the target until the time is over or the circumstances have changed.
  struct Pause {
    std::string circumstances;
    TimePoint until;
    /// The action for which no device was usable. The pause then also lasts until one is.
    std::string unserved_action = {};
  };

  std::string circumstances() const;
  bool has_ended(const std::string& target, const Pause& pause) const;
  bool coordinates(const std::string& target) const;
  bool may_run_on_target(const fencing::Fencing& fencing) const;
  Result<fencing::FencingConfig> config_for(const fencing::Fencing& fencing) const;
  void coordinate(const fencing::Fencing& fencing);
  void complete_reboot(const fencing::Fencing& reboot);
  void send_step(const fencing::Fencing& fencing, const fencing::Attempt& attempt,
                 const fencing::FencingConfig& config);
  void query_power(PendingStep& step);
  bool is_wanted(const PendingStep& step) const;
  model::ActionRequest request_for(const fencing::Fencing& fencing, const fencing::Attempt& attempt,
                                   const fencing::Device& device) const;
  bool is_busy(const fencing::Attempt& next, const fencing::FencingConfig& config) const;
  void mark_as_unfenced(const std::string& node, const model::Values& marks);
  void await_step(const fencing::Fencing& fencing);
  void begin_due_steps();
  void begin_step(PendingStep& step);

  Context& node_;
  /// Sent and not yet delivered, by the id of the operation: the next attempt, or its end.
  std::map<std::string, std::optional<fencing::Attempt>> undelivered_;
  std::vector<PendingStep> steps_;
  std::map<std::string, TimePoint> deadlines_;  ///< when a step of another node counts as lost
  std::uint64_t next_call_ = kFirstCall;
  std::map<std::string, Pause> pauses_;  ///< by target
  Latecomers latecomers_;
  bool starts_at_boot_ = true;
};

}  // namespace mainstay::controller

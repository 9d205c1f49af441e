// SPDX-License-Identifier: Apache-2.0
// Checks mainstay's promises against the true state of the simulated world.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/model/cluster_event.h"
#include "core/model/operation.h"
#include "tests/simulation/oracle/action_log.h"

namespace mainstay::simulation {

class Node;
struct World;

struct Violation {
  std::string promise;  ///< One of those that README.md lists.
  std::string text;
  /// The saved input of the one scheduler run that may be the whole cause (see search.py).
  std::string input = {};
  bool may_be_falsified = false;  ///< A fault or a lost state may have made that input untrue.
};

/// Whether the scenario has options with which the cluster does not react to a dead service.
bool overlooks_failures(const Scenario& scenario);

class Oracle {
 public:
  explicit Oracle(World& world) : world_(world) {}

  /// Only the first violation is kept, and it ends the run. An empty text is no violation.
  /// `decided_in` is the plan that may be the whole cause.
  void report(const std::string& promise, const std::string& text,
              const Plan* decided_in = nullptr);
  /// For a state that lasts, which the last plan may have caused.
  void report_lasting(const std::string& promise, const std::string& text);
  const std::optional<Violation>& violation() const { return violation_; }

  void on_fault(Duration duration);
  void on_command(Node& node, const Args& args);
  /// The controller hands the action to the executor.
  void on_request(const Node& node, const model::ActionRequest& request);
  /// The agent is about to run.
  void before_action(const Node& node, const model::ActionRequest& request);
  void on_action(const Node& node, const model::ActionRequest& request,
                 const model::ActionOutcome& outcome);
  /// The cluster counts an action as failed because the node's daemon did not report it in time.
  void on_unanswered(const std::string& action);
  /// A member has received the result of an action.
  void on_recorded(const model::ResourceEvent& result);
  void on_fenced(const Node& node);
  /// The daemon exits gracefully for a restart.
  void on_hand_over(const Node& node);
  /// The command has exited with status 0 and without a warning.
  void on_acknowledged(const Node& node, const Args& args);

  /// What has happened on the node since it was last cleared, such as "probe", "start:A" and
  /// "fenced".
  const Args& journal(NodeId id) { return journal_[id]; }
  void clear_journal(NodeId id) { journal_.erase(id); }
  void clear_journals() { journal_.clear(); }

  TimePoint end_of_faults() const { return end_of_faults_; }
  bool was_fenced(NodeId id) const { return fenced_.contains(id); }
  /// Whether an action has failed in a way that, as in Pacemaker, lasts until a cleanup.
  bool needs_cleanup() const { return needs_cleanup_; }
  bool take_cleanup_request();
  /// Whether no resource has changed for longer than a monitor or a failure timeout can take.
  bool is_quiet() const;
  /// While set, every action that changes a resource or fences a node is a violation.
  void forbid_actions(bool forbidden) { actions_forbidden_ = forbidden; }

  void check_exclusive(const Node& changed);
  /// Names an acknowledged change that is not on every node's disk; empty if there is none.
  std::string lost_change() const;
  /// Names something that does not work yet on `nodes`; empty if they have recovered.
  std::string missing_recovery(const Configuration& configuration, const NodeSet& nodes) const;

 private:
  void check_stored(const std::string& evidence);
  Action action_of(const Node& node, const model::ActionRequest& request) const;
  void require_cleanup(TimePoint after);

  World& world_;
  std::optional<Violation> violation_;
  Args created_;   ///< The resources whose creation was acknowledged.
  Names removed_;  ///< The resources that a command may have deleted or renamed.
  /// Text that the final configuration must contain, and the command that wrote it.
  std::map<std::string, std::string> acknowledged_;
  TimePoint end_of_faults_;
  TimePoint last_change_;
  TimePoint last_failure_;  ///< The end of the last action that requires a cleanup.
  NodeSet fenced_;
  std::map<NodeId, Args> journal_;
  int cleanups_ = 0;
  bool had_fault_ = false;
  bool has_lost_state_ = false;  ///< A daemon has ended, or history was erased.
  bool needs_cleanup_ = false;
  bool actions_forbidden_ = false;
};

}  // namespace mainstay::simulation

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
#include "tests/simulation/oracle/notification_check.h"
#include "tests/simulation/oracle/tally.h"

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

class Oracle {
 public:
  explicit Oracle(World& world) : world_(world) {}

  /// Adds the waiver that applies, unless the check already has an exception.
  Check with_waiver(Check check) const;
  /// Counts the check. Only the first violation is kept, and it ends the run.
  void record(const Check& check);
  /// Records a defect that concerns no single resource.
  void report(std::string_view promise, const std::string& defect) {
    record({promise, {}, defect});
  }
  /// For a state that lasts, which the last plan may have caused. `when` completes each defect.
  void record_lasting(const Checks& checks, const std::string& when);
  const Coverage& coverage() const { return coverage_; }
  const std::optional<Violation>& violation() const { return violation_; }

  void on_fault(Duration duration);
  void on_command(Node& node, const Args& args);
  /// The controller hands the action to the executor.
  void on_request(const Node& node, const model::ActionRequest& request);
  /// The agent is about to run.
  void before_action(const Node& node, const model::ActionRequest& request);
  void on_action(const Node& node, const model::ActionRequest& request,
                 const model::ActionOutcome& outcome);
  /// A member has received the result of an action.
  void on_recorded(const model::ResourceEvent& result);
  void on_fenced(const Node& node);
  /// The daemon exits gracefully for a restart.
  void on_hand_over(const Node& node, Exception exception);
  /// The command has exited with status 0 and without a warning.
  void on_acknowledged(const Node& node, const Args& args);

  /// What has happened on the node since it was last cleared, such as "probe", "start:A" and
  /// "fenced".
  const Args& journal(NodeId id) { return journal_[id]; }
  void clear_journal(NodeId id) { journal_.erase(id); }
  void clear_journals() { journal_.clear(); }

  TimePoint end_of_faults() const { return end_of_faults_; }
  bool was_fenced(NodeId id) const { return fenced_.contains(id); }
  /// Whether no resource has changed for longer than a monitor or a failure timeout can take.
  bool is_quiet() const;
  /// While set, every action that changes a resource or fences a node is a violation.
  void forbid_actions(bool forbidden) { actions_forbidden_ = forbidden; }

  void check_exclusive(const Node& changed);
  /// Every acknowledged change must be on the disks of `nodes`.
  Checks check_disks(const NodeSet& nodes) const;
  /// Every resource whose creation was acknowledged must be configured.
  Checks check_created(const Configuration& configuration) const;

 private:
  void check_stored(const std::string& evidence);
  Action action_of(const Node& node, const model::ActionRequest& request) const;

  World& world_;
  std::optional<Violation> violation_;
  Coverage coverage_;
  NotificationCheck notifications_;
  Args created_;   ///< The resources whose creation was acknowledged.
  Names removed_;  ///< The resources that a command may have deleted or renamed.
  /// Text that the final configuration must contain, and the command that wrote it.
  std::map<std::string, std::string> acknowledged_;
  TimePoint end_of_faults_;
  TimePoint last_change_;
  NodeSet fenced_;
  std::map<NodeId, Args> journal_;
  bool had_fault_ = false;
  bool has_lost_state_ = false;  ///< A daemon has ended, or history was erased.
  bool actions_forbidden_ = false;
};

}  // namespace mainstay::simulation

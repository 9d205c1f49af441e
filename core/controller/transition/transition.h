// SPDX-License-Identifier: Apache-2.0
// Walks one plan, and tracks which actions are done, in flight and ready. The cost of an event
// depends on its dependents, not on the size of the graph. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariants.h"
#include "core/controller/transition/action_budget.h"
#include "core/planner/plan.h"
#include "core/planner/situation.h"

namespace mainstay::controller {

class Transition {
 public:
  /// `number` and `uuid` are parts of the keys of its actions.
  Transition(planner::Plan plan, std::uint64_t number, std::string uuid);

  /// Its graph is empty after retire(), unless it can still run.
  const planner::Plan& plan() const { return plan_; }
  const model::TransitionGraph& graph() const { return plan_.graph; }
  bool has_made(std::string_view key) const;

  struct Dispatch {
    const model::GraphAction* action = nullptr;
    std::string key;
  };
  enum class Only : std::uint8_t { everything, probes };
  /// Hands out the actions that may start now, the most urgent first, as long as `budget` has room
  /// for them. They then count as in flight.
  std::vector<Dispatch> take_ready(ActionBudget& budget, Only only = Only::everything);
  /// Hands out the recurring operations of a resource that wait only for this start of
  /// take_ready().
  std::vector<Dispatch> take_monitors_after(const model::GraphAction& start);
  /// One of those has not run, and is handed out again later. False if this transition cannot.
  bool take_back(const std::string& key);
  /// The notifications that agents must receive because of what has begun or ended since the last
  /// call, in their order. The caller must send those that this transition does not.
  std::vector<Dispatch> take_owed();
  /// Whether take_ready() will hand out that notification of take_owed().
  bool will_send(const std::string& key) const { return !is_aborted_ && promised_.contains(key); }

  /// Whether an action in flight or an unfinished action of the plan has that key.
  bool awaits(const std::string& key) const { return begun_.contains(key); }
  /// Ends it. A failed action holds back whatever waits for it.
  void finish(const std::string& key, bool success);
  /// No further action starts.
  void abort();
  bool is_aborted() const { return is_aborted_; }
  /// An action that the plan has waited for has ended, so the scheduler must run again.
  bool needs_next_plan() const { return needs_next_plan_; }
  /// The next plan takes over all that this one does not run itself.
  void retire();

  using Filter = std::function<bool(const model::GraphAction&)>;
  /// The indices in graph() of the actions that are ready.
  std::vector<std::size_t> ready(const Filter& is_meant) const;
  /// A ready action does not start, or counts as done.
  void withhold(std::size_t index) { unready(index); }
  void skip(std::size_t index);

  /// Calls `visit(key, action, is_partial)` for each action that is still to start. See Step.
  void for_each_remaining(
      const std::function<void(std::string, const model::GraphAction&, bool)>& visit) const;
  /// All its actions count as partial from now on.
  void mark_partial() { is_partial_ = true; }
  /// See planner::Step::is_partial. `key` is that of an action in flight.
  bool is_partial(const std::string& key) const;
  /// The other resources that stop after this action of graph() on its node. The search is limited.
  std::vector<std::string> later_stops(const model::GraphAction& action) const;

  bool has_ready() const { return !ready_.empty(); }
  bool has_ready_probe() const { return !ready_probes_.empty(); }
  /// None of its actions is in flight, and none can start any more.
  bool ended() const { return in_flight_ == 0 && ready_.empty(); }
  /// The nodes that it is fencing or has fenced. None if it is aborted.
  std::vector<std::string> fenced_nodes() const;
  /// The sentences of the plan's waits that have not ended.
  std::vector<std::string> waits() const;

  void check(Invariants& invariants) const;

 private:
  enum class Phase : std::uint8_t { waiting, in_flight, done, failed };
  struct Progress {
    Phase phase = Phase::waiting;
    bool is_certain = false;    ///< see become_certain()
    std::size_t missing = 0;    ///< inputs that are not done
    std::size_t uncertain = 0;  ///< inputs that are not certain
  };
  /// Most urgent first, then in the graph's order.
  using Ready = std::set<std::pair<int, std::size_t>>;

  /// Null for a step that the planner has added.
  const model::GraphAction* action_at(std::size_t index) const;
  std::string key_of(std::size_t index) const;
  std::size_t index_of(const model::GraphAction& action) const;
  Dispatch begin(std::size_t index);
  void release(std::vector<std::size_t> free);
  void complete(std::size_t index, std::vector<std::size_t>& free);
  void make_ready(std::size_t index);
  void unready(std::size_t index);
  std::optional<std::size_t> next_ready(const ActionBudget& budget, Only only) const;
  bool follows_inputs(std::size_t index) const;
  void become_certain(std::size_t index);
  void owe(std::size_t index);

  planner::Plan plan_;
  std::uint64_t number_;
  std::string uuid_;
  std::vector<Progress> progress_;      ///< by step
  std::map<std::string, Ready> ready_;  ///< by node; no empty ones
  /// The probes in `ready_`. Thousands of other actions may precede them there.
  std::map<std::string, Ready> ready_probes_;
  std::map<std::string, std::size_t> begun_;
  std::size_t in_flight_ = 0;  ///< those of `begun_` that are its own
  bool has_notifications_ = false;
  std::vector<std::size_t> announcements_;  ///< certain "pre" notifications that are not owed
  std::vector<std::size_t> owed_;
  std::set<std::string> promised_;
  bool is_aborted_ = false;
  bool is_retired_ = false;
  bool is_partial_ = false;
  bool needs_next_plan_ = false;
};

}  // namespace mainstay::controller

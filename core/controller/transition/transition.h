// SPDX-License-Identifier: Apache-2.0
// Walks one transition graph, and tracks which actions are done, in flight and ready. An action
// that was in flight before the graph was made counts as the graph's own if the graph has the same
// one. Otherwise only its resource waits for it. The cost of an event depends on its dependents,
// not on the size of the graph. Pure.
#pragma once

#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/replica/actions.h"
#include "core/controller/transition/describe.h"
#include "core/model/transition_graph.h"

namespace mainstay::controller {

/// How many more actions may be in flight: in all, and per node.
class ActionBudget {
 public:
  static constexpr std::size_t kNoLimit = std::numeric_limits<std::size_t>::max();

  /// `migration_limit` is for each node. A live migration counts on its source and its target.
  ActionBudget(std::size_t batch_limit, std::size_t node_limit, const InFlight& in_flight,
               std::size_t migration_limit = kNoLimit);
  /// Lowers the limit of one node.
  void restrict(const std::string& node, std::size_t limit);
  bool any() const { return all_ > 0; }
  bool on(const std::string& node) const;
  bool has_room_to_migrate(const model::GraphAction& action) const;
  void take(const model::GraphAction& action);

 private:
  std::size_t all_;
  std::size_t node_limit_;
  std::size_t migration_limit_;
  std::map<std::string, std::size_t> used_;
  std::map<std::string, std::size_t> migrations_;
};

/// Whether nodes that must be fenced can be.
struct Fencings {
  struct Running {
    std::string id;
    std::string action;
  };
  bool possible = false;                      ///< All members support fencing.
  std::map<std::string, Running> running;     ///< by target
  std::map<std::string, std::string> failed;  ///< why, by target: not tried again for now
  std::map<std::string, std::string> not_unfenced = {};  ///< why a node must stay cut off
  std::map<std::string, std::string> awaited = {};       ///< why a missing node is not fenced yet
};

class Transition {
 public:
  Transition() = default;
  /// No action can be sent to the `lost` nodes.
  Transition(model::TransitionGraph graph, const InFlight& in_flight,
             std::set<std::string> lost = {}, Fencings fencings = {});

  const model::TransitionGraph& graph() const { return graph_; }

  struct Dispatch {
    const model::GraphAction* action = nullptr;
    std::string key;
  };
  enum class Only {
    everything,
    late_news,  ///< notifications of what has happened, which are sent although a new plan is due
    harmless,   ///< probes, monitors and fencing: nothing that starts or stops a resource
    no_starts,  ///< nothing that starts or promotes a resource
    probes,
  };
  /// Hands out actions that may start now, the most urgent first, as long as `budget` has room for
  /// them; what is given counts as in flight under the key that `name` gives.
  template <class Name>
  std::vector<Dispatch> take_ready(ActionBudget budget, Name name, Only only = Only::everything) {
    std::vector<Dispatch> taken;
    while (const auto index =
               only == Only::everything ? next_ready(budget) : next_of(only, budget)) {
      const model::GraphAction& action = graph_.actions[*index];
      budget.take(action);
      taken.push_back({&action, name(action)});
      begin(*index, taken.back().key);
    }
    return taken;
  }

  /// The action that an operation in flight stands for. Null if the graph does not have it.
  const model::GraphAction* action_of(const std::string& key) const;
  /// Ends it. Failed actions hold back whatever waits for them.
  void finish(const std::string& key, bool success);

  /// The same by a result. Returns false if the graph does not expect that result.
  bool finish(const OperationResult& result);
  /// Makes finish() return false for that action in flight, so that a new transition follows.
  void replan_after(const std::string& key) { last_keys_.insert(key); }
  /// Whether replan_after() was called. The next transition then continues this one's work.
  bool is_continued() const { return !last_keys_.empty(); }

  using Filter = std::function<bool(const model::GraphAction&)>;
  /// These actions of resources do not start in this transition. Returns whether there are any.
  bool hold(const Filter& is_held);
  /// Completes that action without running it, if it is waiting and unobstructed.
  void skip(std::size_t index);
  /// The indices in graph() of the actions of resources that wait or are in flight.
  std::vector<std::size_t> select(const Filter& is_meant) const;
  /// Whether that action waits for no other.
  bool is_unobstructed(std::size_t index) const { return steps_[index].missing == 0; }
  /// The other resources that stop after this action of graph() on its node. The search is limited.
  std::vector<std::string> later_stops(const model::GraphAction& action) const;
  bool can_ever_start(const model::GraphAction& action) const;

  /// Orders each of `thens` after all of `firsts`. Both are results of select().
  struct Barrier {
    std::vector<std::size_t> firsts{};
    std::vector<std::size_t> thens{};
  };
  /// Leaves out those `thens` that are in flight, or that `firsts` wait for. Call it before
  /// take_ready().
  void add(const Barrier& barrier);

  /// Whether notifications may become ready when the actions in flight end.
  bool owes_notifications() const;
  /// The other actions in flight never end in this transition.
  void keep_only(const std::set<std::string>& keys);

  /// For a graph that is about to be replaced. Drops the ready actions of these resources, and all
  /// ready promotions and shutdowns. Returns whether there were any.
  bool withhold(const std::set<std::string>& resources);
  /// The actions that were in flight before and are not in this graph.
  const std::set<std::string>& unwanted() const { return unwanted_; }
  bool has_ready() const { return !ready_.empty(); }
  bool has_ready_probe() const { return !ready_probes_.empty(); }
  /// Whether a probe on that node is in flight or ready to start.
  bool is_probing(const std::string& node) const;
  /// Nothing is in flight and nothing can start any more.
  bool ended() const;
  /// Whether an action other than a notification was ever handed out or adopted.
  bool moved() const { return moved_; }
  /// The actions that will never run: one sentence for each cause, with the actions that wait for
  /// it.
  const std::vector<std::string>& blocked() const { return blocked_; }
  void report_blocked(std::string sentence) { blocked_.push_back(std::move(sentence)); }

 private:
  enum class Phase { waiting, held, in_flight, done, failed };
  struct Step {
    Phase phase = Phase::waiting;
    std::size_t missing = 0;  ///< inputs that are not done
    std::vector<std::size_t> dependents;
  };
  /// Most urgent first, then in the graph's order.
  using Ready = std::set<std::pair<int, std::size_t>>;

  void link();
  void link_probes();
  void link_guest_fencing();
  void link_migration_targets();
  void link_reloads();
  void hold_guest_fencing(const InFlight& in_flight);
  void order(std::size_t first, std::size_t then);
  std::vector<bool> steps_after_changes() const;
  void adopt(const InFlight& in_flight);
  void pass_old_news();
  std::vector<std::size_t> complete(std::size_t index);
  void release(std::vector<std::size_t> free);
  bool is_held(const model::GraphAction& action) const;
  std::set<std::size_t> prerequisites_of(std::vector<std::size_t> indices);
  void unready(std::size_t index);
  std::string why_not_fenced(const model::GraphAction& action) const;
  std::optional<std::size_t> next_ready(const ActionBudget& budget) const;
  std::optional<std::size_t> next_of(Only only, const ActionBudget& budget) const;
  void begin(std::size_t index, const std::string& key);
  std::vector<std::size_t> steps_behind_loops() const;
  std::vector<std::size_t> dependents_of(std::size_t index) const;
  std::string names_of(const std::vector<std::size_t>& indices) const;
  std::string why_blocked(std::size_t index) const;

  model::TransitionGraph graph_;
  std::vector<Step> steps_;             ///< of the graph's actions, in their order
  std::map<std::string, Ready> ready_;  ///< by node; no empty ones
  /// The probes in `ready_`. Thousands of other actions may precede them there.
  std::map<std::string, Ready> ready_probes_;
  std::map<std::string, std::size_t> keys_;
  std::set<std::string> last_keys_;               ///< see replan_after()
  std::vector<std::vector<std::size_t>> inputs_;  ///< by step; empty until a Barrier needs them
  std::set<std::string> lost_;
  Fencings fencings_;
  std::set<std::string> held_;      ///< resources with unwanted operations in flight
  std::set<std::string> demoting_;  ///< clones with an unwanted demotion: no instance is promoted
  std::set<std::string>
      busy_nodes_;  ///< on which those may start a resource: they do not leave yet
  std::set<std::string> unwanted_;
  std::vector<std::string> blocked_;
  bool moved_ = false;
};

}  // namespace mainstay::controller

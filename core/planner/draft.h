// SPDX-License-Identifier: Apache-2.0
// A plan while the rules add their waits. An index names an action of the graph or, after those, an
// unfinished action.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/model/action_kinds.h"
#include "core/planner/planner.h"

namespace mainstay::planner {

using model::GraphAction;
using model::Task;

/// The result of a rule: which actions wait, for what, and why.
struct Wait {
  enum class Kind : std::uint8_t {
    ordered,     ///< until `after` is done
    preferred,   ///< The same, except for those actions that `after` itself requires.
    left_out,    ///< `after` keeps their set busy.
    forbidden,   ///< They do not run in this plan.
    impossible,  ///< The same, and the report names the actions that depend on them.
  };
  Kind kind = Kind::ordered;
  Indices actions{};
  Indices after{};
  std::string cause{};  ///< the whole sentence if they do not run
};
using Waits = std::vector<Wait>;

class Draft {
 public:
  using Filter = std::function<bool(const GraphAction&)>;

  /// The last three must outlive it.
  Draft(model::TransitionGraph graph, const cib::Document& document, const Situation& situation,
        const Schedule& schedule);

  const cib::Document& document() const { return document_; }
  const std::vector<model::Decision>& decisions() const { return plan_.graph.decisions; }
  const Situation& situation() const { return situation_; }
  const Schedule& schedule() const { return schedule_; }
  const cib::Relations& relations() const { return *plan_.relations; }
  /// A node without quorum or without corosync must stop its resources, whatever else happens.
  bool is_stopping_everything() const;
  /// See Plan::ignores_sets.
  bool ignores_sets() const { return plan_.ignores_sets; }

  const GraphAction& operator[](std::size_t index) const;
  /// Null for an action of the graph.
  const Unfinished* unfinished_at(std::size_t index) const;
  /// The name of its set of related resources. An action of a node is a set of its own.
  std::string set_of(std::size_t index) const;
  bool is_left_out(std::size_t index) const { return plan_.steps[index].fate == Fate::left_out; }
  bool is_unobstructed(std::size_t index) const { return inputs_[index].empty(); }
  /// False once a rule has found it impossible.
  bool can_start(std::size_t index) const { return !impossible_.contains(index); }

  /// The graph's actions of any kind.
  Indices planned(const Filter& is_meant) const;
  Indices unfinished(const Filter& is_meant) const;
  /// The operations of resources that this plan could run.
  Indices own_operations(const Filter& is_meant) const;
  /// The operations of resources that can be waited for: all planned and all unfinished ones.
  Indices operations(const Filter& is_meant) const;

  void add(const Wait& wait);
  /// See Plan::probing.
  void note_probing(const std::string& node) { plan_.probing.insert(node); }
  /// See Plan::probed_later.
  void note_later_probe(const std::string& node) { plan_.probed_later.insert(node); }
  Plan finish() &&;

 private:
  struct Pending {
    std::size_t joint = 0;
    Wait wait{};
  };

  Indices select(std::size_t begin, std::size_t end, const Filter& is_meant) const;
  std::size_t join(const Indices& inputs);
  void order(Wait wait);
  void leave_out(const Wait& wait);
  std::set<std::size_t> prerequisites_of(Indices indices) const;
  void adopt_fencing();
  Indices decide_fates();
  void mark_partial_sets();
  void name_blocked(const Indices& looping);
  void name_waits();
  Indices dependents_of(const Indices& indices) const;
  bool is_worth_naming(std::size_t index) const;
  std::string names_of(const Indices& indices, std::size_t limit) const;

  const cib::Document& document_;
  const Situation& situation_;
  const Schedule& schedule_;
  Plan plan_;
  std::vector<Indices> inputs_;  ///< by step
  std::set<std::size_t> impossible_;
  std::vector<Pending> waits_;
  Waits blocks_;
};

}  // namespace mainstay::planner

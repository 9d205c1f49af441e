// SPDX-License-Identifier: Apache-2.0
// The planner's result: the scheduler's graph with all its waits, as steps that a walker can
// follow.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/cib/relations.h"
#include "core/model/transition_graph.h"

namespace mainstay::planner {

using Indices = std::vector<std::size_t>;

/// What becomes of a step if every action succeeds.
enum class Fate : std::uint8_t {
  runs,        ///< after its inputs
  blocked,     ///< never
  deferred,    ///< It follows an earlier transition. When that has ended, the scheduler runs again.
  left_out,    ///< Its set is busy. It counts as done when that set is idle.
  unfinished,  ///< It belongs to an earlier transition.
};

struct Step {
  Fate fate = Fate::runs;
  bool is_joint = false;    ///< It has nothing to do, like a pseudo-action.
  bool ends_set = false;    ///< Its end completes its dependents, which are left out.
  bool replans = false;     ///< The scheduler must run again when its inputs are done.
  bool is_partial = false;  ///< Other actions of its set are deferred.
  /// It is left out, but no other transition will notify of the instances that a fencing ends.
  bool reports_fencing = false;
  std::size_t inputs = 0;  ///< without the step that ends its set
  Indices dependents{};
};

/// The actions that wait until a step is done.
struct NamedWait {
  std::size_t step = 0;
  std::string sentence{};
};

struct Plan {
  model::TransitionGraph graph{};
  std::shared_ptr<const cib::Relations> relations{};
  /// Those of the graph's actions come first, in their order.
  std::vector<Step> steps{};
  /// The steps that have begun before this plan, by key: unfinished actions, and fencing.
  std::map<std::string, std::size_t> begun{};
  /// The actions that will never run: one sentence for each cause.
  std::vector<std::string> blocked{};
  /// The first waits that the rules have added.
  std::vector<NamedWait> waits{};
  /// One sentence for each wait that was omitted because it would have closed a loop.
  std::vector<std::string> omitted_waits{};
  std::set<std::string> busy_sets{};     ///< by cib::Relations::set_of()
  std::set<std::string> probing{};       ///< the nodes of Situation::restarted that it waits for
  std::set<std::string> probed_later{};  ///< the restarted nodes with probes in a busy set
  bool ignores_sets = false;  ///< Stops are urgent, so a set can run several transitions.
};

}  // namespace mainstay::planner

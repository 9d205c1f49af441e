// SPDX-License-Identifier: Apache-2.0
// Pacemaker's graphs have orderings that form loops, and monitors that must fail, around remote
// nodes. The scheduler keeps them, so that its graphs can be compared with Pacemaker's.
#include <algorithm>
#include <limits>
#include <set>
#include <unordered_map>

#include "core/model/operation_codes.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

using Names = std::set<std::string_view>;

Names resources_with(const model::TransitionGraph& graph, Task::Kind task) {
  Names names;
  for (const GraphAction& action : graph.actions) {
    if (action.task == task) {
      names.insert(action.resource);
    }
  }
  return names;
}

/// Decides which orderings around connections cannot be kept, and protect nothing.
class FalseOrderings {
 public:
  explicit FalseOrderings(const model::TransitionGraph& graph)
      : migrating_(resources_with(graph, Task::migrate_to)),
        stopping_(resources_with(graph, Task::stop)) {
    for (const GraphAction& action : graph.actions) {
      by_id_[action.id] = &action;
    }
  }

  bool contains(int input, const GraphAction& then) const {
    if (!by_id_.contains(input)) {
      return false;
    }
    const GraphAction& first = *by_id_.at(input);
    const bool migrates = is_of_connection(then) && migrating_.contains(then.resource);
    // A connection cannot run on a guest, and its migration interrupts no action.
    if (is_of_connection(then) && !then.meta.contains("container") &&
        (fences_guest(first) || (migrates && first.node == then.resource))) {
      return true;
    }
    // An action that follows the start of a connection cannot precede its migration. Nor can a
    // probe that follows the restart of its node precede the stops there.
    return is_withdrawal(then.task) &&
           (migrates
                ? follows_start_of(first, then.resource)
                : is_probe(first) && then.node == first.node && stopping_.contains(first.node) &&
                      !migrating_.contains(first.node) && follows_start_of(first, first.node));
  }

 private:
  bool follows_start_of(const GraphAction& action, const std::string& remote) const {
    return std::ranges::any_of(action.inputs, [&](int input) {
      return by_id_.contains(input) && starts_connection(*by_id_.at(input)) &&
             by_id_.at(input)->resource == remote;
    });
  }

  Names migrating_;
  Names stopping_;
  std::unordered_map<int, const GraphAction*> by_id_;
};

void remove_false_orderings(model::TransitionGraph& graph) {
  const FalseOrderings false_orderings(graph);
  std::vector<std::pair<GraphAction*, int>> found;
  for (GraphAction& action : graph.actions) {
    for (const int input : action.inputs) {
      if (false_orderings.contains(input, action)) {
        found.emplace_back(&action, input);
      }
    }
  }
  for (const auto& [action, input] : found) {
    std::erase(action->inputs, input);
  }
}

/// When a guest restarts, the graph repeats each monitor that ran in it, even if the resource has
/// left. That monitor would fail, and with on-fail=fence restart the guest without end.
void remove_abandoned_monitors(model::TransitionGraph& graph) {
  const Names started = resources_with(graph, Task::start);
  Names guests;
  std::set<std::pair<std::string_view, std::string_view>> activated;
  for (const GraphAction& action : graph.actions) {
    if (starts_connection(action) && started.contains(meta_of(action, "container"))) {
      guests.insert(action.resource);
    }
    if (is_activation(action.task)) {
      activated.emplace(action.resource, action.node);
    }
  }
  for (GraphAction& action : graph.actions) {
    if (action.interval > Duration{0} && action.task != Task::cancel &&
        action.expected_rc != model::kOcfNotRunning && guests.contains(action.node) &&
        !activated.contains({action.resource, action.node})) {
      action.kind = model::ActionKind::pseudo;
    }
  }
}

}  // namespace

void repair(model::TransitionGraph& graph) {
  if (std::ranges::none_of(graph.actions, model::is_of_connection<GraphAction>)) {
    return;
  }
  remove_false_orderings(graph);
  remove_abandoned_monitors(graph);
  for (GraphAction& action : graph.actions) {
    action.priority = opens_connection(action) ? std::numeric_limits<int>::max() : action.priority;
  }
}

}  // namespace mainstay::planner

// SPDX-License-Identifier: Apache-2.0
// Loops over the graph in its order, firing what has all its inputs done; each writes the history
// entry that a real success would leave, also that something recurring was cancelled.
// Pseudo-actions and what the cluster does about itself change nothing.
#include "core/scheduler/simulator.h"

#include <set>
#include <string_view>
#include <unordered_map>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {
namespace {

using model::ActionKind;
using model::GraphAction;

void set(pugi::xml_node node, const char* name, const std::string& value) {
  if (!node.attribute(name)) {
    node.append_attribute(name);
  }
  node.attribute(name) = value.c_str();
}

pugi::xml_node child(pugi::xml_node parent, const char* name) {
  const pugi::xml_node found = parent.child(name);
  return found ? found : parent.append_child(name);
}

int last_call_below(pugi::xml_node parent) {
  struct Walker : pugi::xml_tree_walker {
    bool for_each(pugi::xml_node& node) override {
      newest = std::max(newest, parse_int(attr_view(node, "call-id"), 0));
      return true;
    }
    int newest = 0;
  };
  Walker walker;
  parent.traverse(walker);
  return walker.newest;
}

class Simulator {
 public:
  Simulator(pugi::xml_node cib, WallTime now, int last_call)
      : status_(child(cib, "status")), now_(now), call_(last_call) {
    for (const pugi::xml_node state : status_.children("node_state")) {
      states_.emplace(attr(state, "uname"), state);
    }
  }

  void perform(const GraphAction& action) {
    if (action.kind == ActionKind::fence) {
      fence(action);
    } else if (action.kind == ActionKind::resource && action.task != model::Task::remove &&
               action.task != model::Task::notify) {
      record(action);
    }
  }

 private:
  pugi::xml_node state_of(const GraphAction& action) {
    pugi::xml_node& state = states_[action.node];
    if (!state) {
      state = status_.append_child("node_state");
      set(state, "uname", action.node);
    }
    if (!state.attribute("id")) {
      set(state, "id", action.node_id);  // Pacemaker overlooks a state without one
    }
    return state;
  }

  void fence(const GraphAction& action) {
    const auto how = action.meta.find("stonith_action");
    if (how != action.meta.end() && how->second == "on") {
      return;
    }
    cib::write_as_down(state_of(action));
    histories_.erase(action.node);
  }

  /// What a node's lrm_resource elements are about; of two about the same, the first.
  struct Histories {
    pugi::xml_node parent{};
    std::unordered_map<std::string_view, pugi::xml_node> by_id{};
  };

  Histories& histories_of(const GraphAction& action) {
    const auto [known, is_new] = histories_.try_emplace(action.node);
    Histories& histories = known->second;
    if (is_new) {
      histories.parent = child(child(state_of(action), "lrm"), "lrm_resources");
      for (const pugi::xml_node& resource : histories.parent.children("lrm_resource")) {
        histories.by_id.emplace(resource.attribute("id").value(), resource);
      }
    }
    return histories;
  }

  static pugi::xml_node resource_in(Histories& histories, const std::string& id) {
    if (const auto found = histories.by_id.find(id); found != histories.by_id.end()) {
      return found->second;
    }
    pugi::xml_node made = histories.parent.append_child("lrm_resource");
    set(made, "id", id);
    histories.by_id.emplace(made.attribute("id").value(), made);
    return made;
  }

  /// The name by which histories of that node know what an action is about.
  static const std::string& recorded_name(const Histories& histories, const GraphAction& action) {
    const bool is_label =
        !histories.by_id.contains(action.resource) && histories.by_id.contains(action.label);
    return is_label ? action.label : action.resource;
  }

  void record(const GraphAction& action) {
    Histories& histories = histories_of(action);
    const std::string& id = recorded_name(histories, action);
    const pugi::xml_node resource = resource_in(histories, id);
    set(resource, "class", action.agent.standard);
    if (!action.agent.provider.empty()) {
      set(resource, "provider", action.agent.provider);
    }
    set(resource, "type", action.agent.type);
    cib::write_operation(
        resource, {.node = action.node,
                   .resource = id,
                   .operation = action.task.name(),
                   .interval = action.interval,
                   .transition_key = formatted("{}:-1:{}:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx",
                                               action.id, action.expected_rc),
                   .rc = action.expected_rc,
                   .call_id = ++call_,
                   .last_rc_change = now_,
                   .parameters = action.parameters,
                   .timeout = action.timeout,
                   .meta = action.meta});
  }

  pugi::xml_node status_;
  std::unordered_map<std::string, pugi::xml_node> states_;  ///< by the node's name
  std::unordered_map<std::string, Histories> histories_{};  ///< by the node's name
  WallTime now_;
  int call_;
};

}  // namespace

int last_call_id(pugi::xml_node cib, const model::ClusterState& state) {
  int last = 0;
  for (const pugi::xml_node xml : cib.child("status").children()) {
    const int node = state.find_node(attr_view(xml, "uname"));
    if (node < 0 || !state.nodes[at(node)].history_known) {
      last = std::max(last, last_call_below(xml));
      continue;
    }
    for (const model::HistoryResource& history : state.nodes[at(node)].history) {
      for (const model::HistoryEntry& entry : history.entries) {
        last = std::max(last, entry.call_id);
      }
    }
  }
  return last;
}

SimulationResult simulate(pugi::xml_node cib, const model::TransitionGraph& graph, WallTime now) {
  return simulate(cib, graph, now, last_call_below(cib.child("status")));
}

SimulationResult simulate(pugi::xml_node cib, const model::TransitionGraph& graph, WallTime now,
                          int last_call) {
  SimulationResult result;
  Simulator simulator(cib, now, last_call);
  std::unordered_multimap<int, int> dependents;
  std::vector<std::size_t> missing;
  // By round and index. An action that is released by a later one fires in the next round.
  std::set<std::pair<int, int>> ready;
  std::size_t runnable = 0;
  for (const GraphAction& action : graph.actions) {
    const int index = static_cast<int>(missing.size());
    missing.push_back(action.inputs.size());
    if (!action.runnable) {
      continue;
    }
    ++runnable;
    for (const int input : action.inputs) {
      dependents.emplace(input, index);
    }
    if (action.inputs.empty()) {
      ready.emplace(0, index);
    }
  }
  while (!ready.empty()) {
    const auto [round, index] = ready.extract(ready.begin()).value();
    simulator.perform(graph.actions[at(index)]);
    result.fired.push_back(index);
    for (auto [each, end] = dependents.equal_range(graph.actions[at(index)].id); each != end;
         ++each) {
      if (--missing[at(each->second)] == 0) {
        ready.emplace(each->second > index ? round : round + 1, each->second);
      }
    }
  }
  result.finished = result.fired.size() == runnable;
  return result;
}

}  // namespace mainstay::scheduler

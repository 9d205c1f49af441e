// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/simulation_xml.h"

#include <utility>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/report/plan/score_text.h"
#include "core/report/status/status_xml.h"

namespace mainstay::cli::crm {
namespace {

using Attributes = report::XmlLines::Attributes;
using model::ClusterState;
using model::Decision;

constexpr const char* kAssignment = "pcmk__finalize_assignment";

std::size_t at(int index) {
  return static_cast<std::size_t>(index);
}

/// Each primitive that was given a node, with what it uses there.
template <typename Visit>
void each_use(const ClusterState& state, const scheduler::PlacementTrace& trace, Visit visit) {
  for (std::size_t index = 0; index < state.resources.size(); ++index) {
    const model::Resource& resource = state.resources[index];
    const int node = trace.placement.node[index];
    if (resource.variant == model::Variant::primitive && node >= 0) {
      visit(resource, state.nodes[at(node)].name);
    }
  }
}

/// The remaining capacity of each node after the assignments.
std::vector<model::Values> rest_of(const ClusterState& state,
                                   const scheduler::PlacementTrace& trace) {
  std::vector<model::Values> rest;
  for (std::size_t n = 0; n < state.nodes.size(); ++n) {
    model::Values left = state.nodes[n].utilization;
    for (const auto& [name, amount] : trace.placement.free_capacity[n]) {
      left[name] = std::to_string(amount);
    }
    rest.push_back(std::move(left));
  }
  return rest;
}

void add_amounts(report::XmlLines& xml, const char* element, const Attributes& attributes,
                 const model::Values& amounts) {
  xml.open(element, attributes);
  for (const auto& [name, amount] : amounts) {
    xml.add_text(name, amount);
  }
  xml.close();
}

void add_utilization(report::XmlLines& xml, const ClusterState& state,
                     const scheduler::PlacementTrace& trace) {
  for (const model::NodeState& node : state.nodes) {
    add_amounts(xml, "capacity", {{"node", node.name}, {"comment", "Original"}}, node.utilization);
  }
  each_use(state, trace, [&](const model::Resource& resource, const std::string& node) {
    add_amounts(xml, "utilization",
                {{"resource", resource.id}, {"node", node}, {"function", kAssignment}},
                resource.utilization);
  });
  const auto rest = rest_of(state, trace);
  for (std::size_t n = 0; n < rest.size(); ++n) {
    add_amounts(xml, "capacity", {{"node", state.nodes[n].name}, {"comment", "Remaining"}},
                rest[n]);
  }
}

void add_scores(report::XmlLines& xml, const ClusterState& state,
                const scheduler::PlacementTrace& trace) {
  for (const scheduler::ScoreLine& line : trace.lines) {
    const std::string& id = state.resources[at(line.resource)].id;
    const std::string node = line.node < 0 ? "" : state.nodes[at(line.node)].name;
    const std::string score = report::score_text(line.score);
    if (line.stage != scheduler::ScoreLine::Stage::promotion) {
      xml.add("node_weight", {{"function", report::stage_name(line.stage)},
                              {"node", node},
                              {"score", score},
                              {"id", id}});
      continue;
    }
    Attributes attributes = {{"id", id}, {"score", score}};
    if (!node.empty()) {
      attributes.emplace_back("node", node);
    }
    xml.add("promotion_score", attributes);
  }
}

/// Where it is and where it goes; of one that stays, one place.
void add_places(Attributes& attributes, const Decision& decision) {
  using Verb = Decision::Verb;
  const bool changes_role = decision.tells_roles && decision.role != decision.next_role;
  if (decision.tells_roles) {
    attributes.emplace_back("role", model::role_text(decision.role));
  }
  if (changes_role && !decision.to.empty()) {
    attributes.emplace_back("next-role", model::role_text(decision.next_role));
  }
  const bool stays = decision.from == decision.to || decision.from.empty() || decision.to.empty();
  if (!stays) {
    attributes.emplace_back("source", decision.from);
    attributes.emplace_back("dest", decision.to);
    return;
  }
  const bool is_source = (changes_role && !decision.from.empty() && !decision.to.empty()) ||
                         decision.verb == Verb::restart || decision.verb == Verb::reload;
  attributes.emplace_back(is_source ? "source" : "node",
                          decision.from.empty() ? decision.to : decision.from);
}

void add_action(report::XmlLines& xml, const model::GraphAction& action) {
  using model::ActionKind;
  if (action.kind == ActionKind::fence) {
    const auto how = action.meta.find("stonith_action");
    xml.add("fencing_action",
            {{"target", action.node}, {"op", how == action.meta.end() ? "reboot" : how->second}});
    return;
  }
  Attributes attributes;
  if (action.kind == ActionKind::pseudo) {
    attributes.emplace_back("task", action.label.empty()
                                        ? action.task.name()
                                        : formatted("{}_{}_{}", action.label, action.task.name(),
                                                    action.interval.count()));
    if (!action.node.empty()) {
      attributes.emplace_back("node", action.node);
    }
    xml.add("pseudo_action", attributes);
  } else if (action.task == model::Task::cancel || action.kind == ActionKind::resource) {
    attributes = {{"resource", action.label}, {"op", action.task.name()}, {"node", action.node}};
    if (action.interval > Duration(0)) {
      attributes.emplace_back("interval", std::to_string(action.interval.count()));
    }
    xml.add("rsc_action", attributes);
  } else {
    attributes = {{"task", action.task.name()}, {"node", action.node}};
    if (!action.label.empty()) {
      attributes.emplace_back("id", action.label);
    }
    xml.add("cluster_action", attributes);
  }
}

std::string amounts_text(const model::Values& amounts) {
  std::string text;
  for (const auto& [name, amount] : amounts) {
    text += formatted(" {}={}", name, amount);
  }
  return text;
}

}  // namespace

void add_cluster_status(report::XmlLines& xml, const char* name, const ClusterState& state,
                        bool attributes, bool fail_counts) {
  xml.open(name);
  report::add_nodes(xml, state, false);
  report::add_resources(xml, state, false);
  if (attributes) {
    report::add_node_attributes(xml, state);
  }
  if (fail_counts) {
    report::add_node_history(xml, state, false);
    report::add_failures(xml, state);
  }
  xml.close();
}

void add_assignment(report::XmlLines& xml, const ClusterState& state,
                    const scheduler::PlacementTrace& trace, bool scores, bool utilization) {
  if (!scores && !utilization) {
    return;
  }
  xml.open(scores && utilization ? "allocations_utilizations"
           : scores              ? "allocations"
                                 : "utilizations");
  if (scores) {
    add_scores(xml, state, trace);
  }
  if (utilization) {
    add_utilization(xml, state, trace);
  }
  xml.close();
}

void add_decisions(report::XmlLines& xml, const std::vector<Decision>& decisions) {
  if (decisions.empty()) {
    return;
  }
  xml.open("actions");
  for (const Decision& decision : decisions) {
    const std::string reason = model::summary_text(decision.reason);
    if (decision.is_about_node()) {
      const std::string task = decision.verb == Decision::Verb::fence
                                   ? formatted("Fence ({})", decision.fence_action)
                                   : "Shutdown";
      xml.add("node_action", {{"task", task}, {"node", decision.subject}, {"reason", reason}});
      continue;
    }
    Attributes attributes = {{"action", lower_case(model::verb_text(decision.verb))},
                             {"resource", decision.subject}};
    add_places(attributes, decision);
    if (decision.reason) {
      attributes.emplace_back("reason", reason);
    }
    if (decision.blocked) {
      attributes.emplace_back("blocked", "true");
    }
    xml.add("rsc_action", attributes);
  }
  xml.close();
}

void add_transition(report::XmlLines& xml, const model::TransitionGraph& graph,
                    const std::vector<int>& fired) {
  xml.open("transition");
  for (const int index : fired) {
    add_action(xml, graph.actions[at(index)]);
  }
  xml.close();
}

std::string utilization_text(const ClusterState& state, const scheduler::PlacementTrace& trace) {
  std::string text;
  for (const model::NodeState& node : state.nodes) {
    text += formatted("Original: {} capacity:{}\n", node.name, amounts_text(node.utilization));
  }
  each_use(state, trace, [&](const model::Resource& resource, const std::string& node) {
    text += formatted("{}: {} utilization on {}:{}\n", kAssignment, resource.id, node,
                      amounts_text(resource.utilization));
  });
  const auto rest = rest_of(state, trace);
  for (std::size_t n = 0; n < rest.size(); ++n) {
    text += formatted("Remaining: {} capacity:{}\n", state.nodes[n].name, amounts_text(rest[n]));
  }
  return text;
}

}  // namespace mainstay::cli::crm

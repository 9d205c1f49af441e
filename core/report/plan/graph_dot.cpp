// SPDX-License-Identifier: Apache-2.0
// The graph for dot(1), as crm_simulate writes it.
#include "core/base/format.h"
#include "core/report/plan/graph_xml.h"

namespace mainstay::report {
namespace {

std::string name_of(const model::GraphAction& action) {
  return action.node.empty() ? operation_key(action) : operation_key(action) + " " + action.node;
}

}  // namespace

std::string transition_graph_dot(const model::TransitionGraph& graph) {
  std::string text = " digraph \"g\" {\n";
  std::string arrows;
  for (const model::GraphAction& action : graph.actions) {
    const std::string name = name_of(action);
    const bool is_pseudo = action.kind == model::ActionKind::pseudo;
    text += formatted("\"{}\" [ style={} fontcolor=\"{}\"]\n", name,
                      action.runnable ? "bold color=\"green\"" : "dashed color=\"red\"",
                      is_pseudo ? "orange" : "black");
    for (const int input : action.inputs) {
      const model::GraphAction& first = graph.actions[static_cast<std::size_t>(input)];
      arrows += formatted("\"{}\" -> \"{}\" [ style = {}]\n", name_of(first), name,
                          first.runnable && action.runnable ? "bold" : "dashed");
    }
  }
  return text + arrows + "}\n";
}

}  // namespace mainstay::report

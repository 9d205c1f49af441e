// SPDX-License-Identifier: Apache-2.0
// Selects a part of the dependency graph, and prints it for Graphviz or as JSON.
#include <algorithm>
#include <array>
#include <set>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/cib_edit/cib_index.h"
#include "core/report/name_list.h"
#include "core/report/plan/dependencies.h"

namespace mainstay::report {
namespace {

struct DependencyGraph {
  ResourceTree tree;
  std::set<int> tops = {};  ///< the selected outermost entries
  std::vector<Dependency> edges = {};
  std::set<std::pair<int, std::string>> tickets = {};  ///< an entry and a ticket that it requires

  bool has(int entry) const { return entry >= 0 && tops.contains(tree.top_of(entry)); }
};

/// The outermost entries that at most `depth` edges lead to, each read from `from` to `to`.
std::set<int> reachable(const DependencyGraph& graph, int start, std::optional<int> depth,
                        int Dependency::*from, int Dependency::*to) {
  std::map<int, std::vector<int>> next;
  for (const Dependency& edge : graph.edges) {
    next[graph.tree.top_of(edge.*from)].push_back(graph.tree.top_of(edge.*to));
  }
  std::set<int> found = {start};
  std::vector<int> level = {start};
  for (int steps = 0; !level.empty() && steps != depth; ++steps) {
    for (const int entry : std::exchange(level, {})) {
      std::ranges::copy_if(next[entry], std::back_inserter(level),
                           [&](int other) { return found.insert(other).second; });
    }
  }
  return found;
}

Result<DependencyGraph> select_graph(const model::ClusterState& state, const GraphScope& scope) {
  DependencyGraph graph{resource_tree(state)};
  const ResourceTree& tree = graph.tree;
  graph.edges = dependencies(state, tree);
  if (scope.resource.empty()) {
    for (int index = 0; index < static_cast<int>(tree.entries.size()); ++index) {
      if (!tree.at(index).is_device && !tree.at(index).is_removed) {
        graph.tops.insert(tree.top_of(index));
      }
    }
    for (const Dependency& edge : graph.edges) {
      graph.tops.insert({tree.top_of(edge.dependent), tree.top_of(edge.required)});
    }
  } else if (const int named = tree.find(scope.resource);
             named >= 0 && !tree.at(named).is_removed) {
    const int top = tree.top_of(named);
    graph.tops = reachable(graph, top, scope.depth, &Dependency::dependent, &Dependency::required);
    graph.tops.merge(
        reachable(graph, top, scope.depth, &Dependency::required, &Dependency::dependent));
  } else {
    return cib_edit::no_such_resource(scope.resource);
  }
  std::erase_if(graph.edges, [&](const Dependency& edge) {
    return !graph.has(edge.dependent) || !graph.has(edge.required);
  });
  for (const model::TicketConstraint& each : state.ticket_constraints) {
    if (const int entry = tree.entry_of[static_cast<std::size_t>(each.resource)];
        graph.has(entry)) {
      graph.tickets.emplace(entry, each.ticket);
    }
  }
  return graph;
}

/// A quoted DOT string with one line for each item.
std::string dot_string(const Strings& lines) {
  std::string text;
  for (const std::string& line : lines) {
    text += text.empty() ? "" : "\\n";
    for (const char each : printable(line)) {
      text += each == '"' || each == '\\' ? "\\" : "";
      text += each == '&' ? std::string("&amp;") : std::string(1, each);
    }
  }
  return '"' + text + '"';
}

std::string dot_cluster(const ResourceEntry& entry) {
  return dot_string({"cluster " + entry.id});
}

std::string dot_entry(const model::ClusterState& state, const ResourceTree& tree, int index,
                      const std::string& indent) {
  const ResourceEntry& entry = tree.at(index);
  if (entry.children.empty()) {
    Strings label = {entry.id, state.resource(entry.instances.front()).agent.type,
                     run_state_text(entry.state)};
    label.back() += entry.nodes.empty() ? "" : " on " + listed_names(entry.nodes, 3);
    if (!entry.promoted.empty()) {
      label.push_back("promoted on " + listed_names(entry.promoted, 3));
    }
    const char* const fill = entry.is_down ? "#fbdcdc" : entry.is_enabled ? "#dff2e1" : "#eeeeee";
    return formatted("{}{} [label={}, fillcolor=\"{}\"];\n", indent, dot_string({entry.id}),
                     dot_string(label), fill);
  }
  std::string text = formatted("{0}subgraph {1} {{\n{0}  label={2};\n", indent, dot_cluster(entry),
                               dot_string({variant_text(entry.variant) + (" " + entry.id)}));
  for (const int child : entry.children) {
    text += dot_entry(state, tree, child, indent + "  ");
  }
  return text + indent + "}\n";
}

/// Graphviz connects only nodes, so an edge of a collective uses a member and ends at the frame.
std::string dot_anchor(const ResourceTree& tree, int index, bool is_head, std::string& attributes) {
  const ResourceEntry* entry = &tree.at(index);
  if (!entry->children.empty()) {
    attributes += (is_head ? ", lhead=" : ", ltail=") + dot_cluster(*entry);
  }
  while (!entry->children.empty()) {
    entry = &tree.at(is_head ? entry->children.back() : entry->children.front());
  }
  return dot_string({entry->id});
}

std::string dot_edge(const ResourceTree& tree, const Dependency& edge) {
  std::string attributes =
      formatted("label={}, tooltip={}", dot_string({edge.label}), dot_string({edge.source}));
  attributes += edge.type == Dependency::Type::colocation ? ", color=blue, fontcolor=blue" : "";
  attributes += edge.is_mandatory ? "" : ", style=dashed";
  const std::string tail = dot_anchor(tree, edge.dependent, false, attributes);
  const std::string head = dot_anchor(tree, edge.required, true, attributes);
  return formatted("  {} -> {} [{}];\n", tail, head, attributes);
}

}  // namespace

Result<std::string> dependency_dot(const model::ClusterState& state, const GraphScope& scope) {
  const auto graph = select_graph(state, scope);
  if (!graph) {
    return graph.error();
  }
  std::string text = R"(digraph dependencies {
  graph [compound=true, rankdir=RL, fontname="sans-serif", style=rounded, color=gray50];
  node [shape=box, style="rounded,filled", fontname="sans-serif"];
  edge [fontname="sans-serif", fontsize=11];
)";
  for (const int top : graph->tops) {
    text += dot_entry(state, graph->tree, top, "  ");
  }
  for (const Dependency& edge : graph->edges) {
    text += dot_edge(graph->tree, edge);
  }
  for (const auto& [entry, ticket] : graph->tickets) {
    std::string attributes = "label=requires";
    const std::string tail = dot_anchor(graph->tree, entry, false, attributes);
    text += formatted("  {0} [shape=note];\n  {1} -> {0} [{2}];\n",
                      dot_string({"ticket " + ticket}), tail, attributes);
  }
  return text + "}\n";
}

Result<std::string> dependency_json(const model::ClusterState& state, const GraphScope& scope) {
  const auto graph = select_graph(state, scope);
  if (!graph) {
    return graph.error();
  }
  const ResourceTree& tree = graph->tree;
  OrderedJson json = {{"resources", OrderedJson::array()},
                      {"dependencies", OrderedJson::array()},
                      {"tickets", OrderedJson::array()}};
  for (int index = 0; index < static_cast<int>(tree.entries.size()); ++index) {
    if (const ResourceEntry& entry = tree.at(index); graph->has(index)) {
      json["resources"].push_back({{"id", entry.id},
                                   {"kind", variant_text(entry.variant)},
                                   {"parent", entry.parent < 0 ? "" : tree.at(entry.parent).id},
                                   {"state", run_state_text(entry.state)},
                                   {"nodes", entry.nodes},
                                   {"promoted", entry.promoted}});
    }
  }
  constexpr std::array kTypeNames = {"order", "colocation", "group"};
  for (const Dependency& edge : graph->edges) {
    json["dependencies"].push_back({{"type", kTypeNames.at(static_cast<std::size_t>(edge.type))},
                                    {"resource", tree.at(edge.dependent).id},
                                    {"depends_on", tree.at(edge.required).id},
                                    {"source", edge.source},
                                    {"label", edge.label},
                                    {"mandatory", edge.is_mandatory}});
  }
  for (const auto& [entry, ticket] : graph->tickets) {
    json["tickets"].push_back({{"resource", tree.at(entry).id}, {"ticket", ticket}});
  }
  return to_document(json);
}

}  // namespace mainstay::report

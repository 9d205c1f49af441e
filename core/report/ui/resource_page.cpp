// SPDX-License-Identifier: Apache-2.0
// The page of one resource in the web UI.
#include <algorithm>
#include <set>

#include <pugixml.hpp>

#include "core/base/secrets.h"
#include "core/cib/failures.h"
#include "core/cib/settings.h"
#include "core/cib_edit/cib_index.h"
#include "core/forecast/replicas.h"
#include "core/report/plan/dependencies.h"
#include "core/report/plan/explain.h"
#include "core/report/plan/score_text.h"
#include "core/report/ui/parts.h"
#include "core/report/ui/views.h"

namespace mainstay::report {
namespace {

void add_primitive_entries(const ResourceTree& tree, int index, std::vector<int>& entries) {
  if (tree.at(index).variant == model::Variant::primitive) {
    entries.push_back(index);
  }
  for (const int child : tree.at(index).children) {
    add_primitive_entries(tree, child, entries);
  }
}

Json state_on_node(const model::ClusterState& state, const ResourceEntry& entry, int node) {
  Json cell = {{"text", "stopped"}, {"severity", "off"}};
  int failures = 0;
  for (const int index : entry.instances) {
    const model::Resource& instance = state.resource(index);
    failures = std::max(failures, state.nodes[scheduler::at(node)].failures_of(index));
    if (std::ranges::count(instance.running_on, node) == 0) {
      continue;
    }
    const RunState own = state_of_instance(state, instance);
    const bool has_role = own == RunState::started && instance.role > model::Role::started;
    const char* const role = instance.role == model::Role::promoted ? "promoted" : "unpromoted";
    cell = {{"text", has_role ? role : run_state_text(own)}, {"severity", severity_of(own)}};
  }
  cell["fail_count"] = score_text(failures);
  return cell;
}

Json placement_rows(const model::ClusterState& state, const ResourceTree& tree, int index) {
  std::vector<int> primitives;
  add_primitive_entries(tree, index, primitives);
  Json rows = Json::array();
  for (const int primitive : primitives) {
    Json nodes = Json::object();
    for (int node = 0; node < static_cast<int>(state.nodes.size()); ++node) {
      nodes[state.nodes[scheduler::at(node)].name] = state_on_node(state, tree.at(primitive), node);
    }
    rows.push_back({{"id", tree.at(primitive).id}, {"nodes", nodes}});
  }
  return rows;
}

/// By node: the promotion scores of a promotable clone, and the attributes in which agents report
/// the state of the replication. Null for other resources.
Json replication_rows(const model::ClusterState& state, const ResourceTree& tree, int top) {
  const model::Resource& outer = state.resource(tree.at(top).instances.front());
  if (!(outer.bundled >= 0 ? state.resource(outer.bundled) : outer).promotable) {
    return nullptr;
  }
  std::vector<int> primitives;
  add_primitive_entries(tree, top, primitives);
  Json nodes = Json::object();
  for (const model::NodeState& node : state.nodes) {
    Strings scores;
    Json attributes = Json::object();
    for (const auto& [name, value] : node.attributes) {
      const auto is_its_score = [&name = name](const std::string& id) {
        return name.substr(0, name.find(':')) == "master-" + id;
      };
      if (std::ranges::any_of(primitives,
                              [&](int each) { return is_its_score(tree.at(each).id); })) {
        scores.push_back(value);
      } else if (!name.starts_with('#') && !name.starts_with("master-") &&
                 !cib::is_failure_attribute(name)) {
        attributes[name] = holds_secret(name, value) ? kHiddenSecret : value;
      }
    }
    nodes[node.name] = {{"score", join(scores, ", ")}, {"attributes", attributes}};
  }
  return nodes;
}

Json detail_rows(const StatusView& view, const ResourceTree& tree, int index) {
  std::vector<int> primitives;
  add_primitive_entries(tree, index, primitives);
  Json rows = Json::array();
  for (const auto& [instance, node, details] :
       forecast::details_of(view.state, view.cluster.private_attributes)) {
    const model::Resource& resource = view.state.resource(instance);
    if (std::ranges::count(primitives, tree.entry_of[scheduler::at(instance)]) > 0) {
      const bool is_judged = details.is_fit && forecast::is_replica(view.state, resource);
      rows.push_back({{"resource", resource.name_in_history()},
                      {"node", node},
                      {"summary", details.summary},
                      {"fit", is_judged ? Json(*details.is_fit) : Json()},
                      {"values", details.values}});
    }
  }
  return rows;
}

Json operation_rows(const cib::Settings& settings, const pugi::xml_node& element) {
  Json rows = Json::array();
  for (const pugi::xml_node op : element.child("operations").children("op")) {
    Json values = attribute_values(op);
    const std::string level =
        cib::value_in(settings.values_of(op, "instance_attributes"), "OCF_CHECK_LEVEL");
    if (!level.empty()) {
      values["OCF_CHECK_LEVEL"] = level;
    }
    rows.push_back({{"id", cib_edit::id_of(op)},
                    {"values", values},
                    {"complete", op.select_nodes(".//*").size() == (level.empty() ? 0U : 2U)}});
  }
  return rows;
}

/// The constraints on any part of the outermost resource, also through a tag or a pattern.
Json constraints_around(const cib_edit::Snapshot& at, const model::ClusterState& state,
                        const ResourceTree& tree, int top) {
  const auto belongs = [&](int entry) { return entry >= 0 && tree.top_of(entry) == top; };
  std::set<std::string> names;
  for (int entry = top; entry < static_cast<int>(tree.entries.size()) && belongs(entry); ++entry) {
    names.insert(tree.at(entry).id);
  }
  for (const auto& [tag, members] : state.tags) {
    if (std::ranges::any_of(members, [&](const std::string& id) { return names.contains(id); })) {
      names.insert(tag);
    }
  }
  std::set<std::string> ids;
  for (const model::LocationConstraint& location : state.locations) {
    if (location.resource >= 0 && belongs(tree.entry_of[scheduler::at(location.resource)])) {
      ids.insert(location.id);
    }
  }
  for (const pugi::xml_node each : cib_edit::constraints_on(at.cib, {names.begin(), names.end()})) {
    ids.insert(cib_edit::id_of(each));
  }
  Json rows = Json::array();
  for (const pugi::xml_node each : cib_edit::section(at.cib, "constraints").children()) {
    if (ids.contains(cib_edit::id_of(each)) || ids.contains(cib_edit::id_of(each.child("rule")))) {
      rows.push_back(constraint_row(each, at.now));
    }
  }
  return rows;
}

}  // namespace

Result<Json> resource_page(const cib_edit::Snapshot& at, const StatusView& view,
                           const std::string& id) {
  const ResourceTree tree = resource_tree(view.state);
  const int index = tree.find(id);
  const auto graph = dependency_json(view.state, {id, 1});
  if (!graph) {
    return graph.error();
  }
  // A group inside a clone exists only as instances, so its clone is explained.
  const bool is_primitive = tree.at(index).variant == model::Variant::primitive;
  const auto explained = explain(view.state, is_primitive ? id : tree.at(tree.top_of(index)).id,
                                 view.cluster.private_attributes, &view.cluster);
  const pugi::xml_node element = cib_edit::find_resource(at.cib, id);
  const cib::Settings settings(at.cib);
  return Json{
      {"placement", placement_rows(view.state, tree, index)},
      {"replication", replication_rows(view.state, tree, tree.top_of(index))},
      {"details", detail_rows(view, tree, index)},
      {"explanations", explained ? parse_json(explanation_json(*explained)) : Json::array()},
      {"graph", parse_json(*graph)},
      {"parameters", settings_of(settings, element, "instance_attributes")},
      {"meta", settings_of(settings, element, "meta_attributes")},
      {"meta_options", option_rows(cib::OptionOwner::resource)},
      {"operations", operation_rows(settings, element)},
      {"operation_options", option_rows(cib::OptionOwner::operation)},
      {"constraints", constraints_around(at, view.state, tree, tree.top_of(index))}};
}

}  // namespace mainstay::report

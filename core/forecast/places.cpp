// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/places.h"

#include <algorithm>
#include <ranges>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

/// Of a group each member, of a clone one instance; what has failed does not count.
bool runs_whole(const cib::Document& cib, const model::ClusterState& state, const std::string& id) {
  const auto runs = [&state](const pugi::xml_node& primitive) {
    return std::ranges::any_of(state.resources, [&](const model::Resource& each) {
      return each.base == cib_edit::id_of(primitive) && !each.running_on.empty() && !each.failed;
    });
  };
  const auto primitives = cib_edit::primitives_of(cib_edit::find_resource(cib, id));
  return !primitives.empty() && std::ranges::all_of(primitives, runs);
}

/// Whether the configuration forbids the cluster to act.
bool is_held(const cib::Document& cib, const model::ClusterState& state, const std::string& id) {
  const auto is_unmanaged = [&state](const pugi::xml_node& primitive) {
    return std::ranges::any_of(state.resources, [&](const model::Resource& each) {
      return each.base == cib_edit::id_of(primitive) && !each.managed && !each.failed;
    });
  };
  return state.options.maintenance_mode || state.options.stop_all_resources ||
         std::ranges::any_of(cib_edit::primitives_of(cib_edit::find_resource(cib, id)),
                             is_unmanaged);
}

/// Whether the resource is enabled, and has failed on a node.
bool has_failures(const cib::Document& cib, const model::ClusterState& state,
                  const std::string& id) {
  for (const pugi::xml_node primitive : cib_edit::primitives_of(cib_edit::find_resource(cib, id))) {
    for (const auto& [index, each] : std::views::enumerate(state.resources)) {
      const auto has_failed_on = [&](const model::NodeState& node) {
        return node.failures_of(static_cast<int>(index)) > 0;
      };
      if (each.base == cib_edit::id_of(primitive) && each.target_role != model::Role::stopped &&
          std::ranges::any_of(state.nodes, has_failed_on)) {
        return true;
      }
    }
  }
  return false;
}

bool is_met(const cib_edit::Expectation& expected, const Strings& nodes, bool is_whole) {
  const bool is_there = std::ranges::contains(nodes, expected.node);
  switch (expected.kind) {
    case cib_edit::Expectation::Kind::runs:
      return is_whole;
    case cib_edit::Expectation::Kind::stopped:
      return nodes.empty();
    case cib_edit::Expectation::Kind::on_node:
      return is_there;
    case cib_edit::Expectation::Kind::off_node:
      return !is_there;
    default:
      return true;
  }
}

}  // namespace

Strings active_nodes(const cib::Document& cib, const model::ClusterState& state,
                     const std::string& resource, bool promoted) {
  Strings nodes;
  for (const pugi::xml_node primitive :
       cib_edit::primitives_of(cib_edit::find_resource(cib, resource))) {
    const std::string id = cib_edit::id_of(primitive);
    for (const model::Resource& each : state.resources) {
      if (each.base != id || (promoted && each.role != model::Role::promoted)) {
        continue;
      }
      for (const int node : each.running_on) {
        nodes.push_back(state.nodes[static_cast<std::size_t>(node)].name);
      }
    }
  }
  std::ranges::sort(nodes);
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

Result<Strings> active_nodes(const cib::Document& cib, LocalTime now, const std::string& resource,
                             bool promoted) {
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  return state ? Result<Strings>(active_nodes(cib, *state, resource, promoted)) : state.error();
}

std::string whereabouts_text(const Strings& nodes, bool promoted) {
  const char* const what = promoted ? "promoted" : "running";
  return nodes.empty() ? formatted("is not {} on any node", what)
                       : formatted("is {} on node{} {}", what, nodes.size() == 1 ? "" : "s",
                                   quoted_list(nodes));
}

Result<Strings> outcomes(const cib::Document& cib, const model::ClusterState& state,
                         const std::vector<cib_edit::Expectation>& expected) {
  Strings met;
  Strings missed;
  for (const cib_edit::Expectation& each : expected) {
    const Strings nodes = active_nodes(cib, state, each.resource, each.promoted);
    const bool is_whole = runs_whole(cib, state, each.resource);
    const std::string sentence =
        formatted("resource '{}' {}", each.resource, whereabouts_text(nodes, each.promoted));
    const bool is_down = each.kind == cib_edit::Expectation::Kind::anything && nodes.empty() &&
                         has_failures(cib, state, each.resource);
    if (is_met(each, nodes, is_whole) && !is_down) {
      met.push_back(sentence);
    } else if (is_held(cib, state, each.resource)) {
      missed.push_back(sentence +
                       ": it is unmanaged, in maintenance mode or stopped by stop-all-resources");
    } else {
      missed.push_back(
          formatted("{}{}. For details, see 'mainstay status' and 'mainstay explain {}'", sentence,
                    nodes.empty() || is_whole ? "" : ", but has failed or is only partly started",
                    each.resource));
    }
  }
  return missed.empty() ? Result<Strings>(met) : fail(Errc::conflict, join(missed, "\nError: "));
}

}  // namespace mainstay::forecast

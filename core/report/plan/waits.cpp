// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/waits.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <unordered_map>

#include "core/base/format.h"

namespace mainstay::report {
namespace {

using model::GraphAction;

constexpr std::size_t kMaxWaits = 10;

std::string_view base_name(std::string_view id) {
  return id.substr(0, id.find(':'));
}

/// The resource's own actions, other than recurring monitors, and all actions that precede them.
std::vector<const GraphAction*> required_actions(const model::TransitionGraph& graph,
                                                 const model::Resource& resource) {
  std::unordered_map<int, const GraphAction*> unvisited;
  std::vector<const GraphAction*> required;
  for (const GraphAction& action : graph.actions) {
    if (base_name(action.resource) == resource.base && action.interval == Duration{0}) {
      required.push_back(&action);
    } else {
      unvisited[action.id] = &action;
    }
  }
  for (std::size_t next = 0; next < required.size(); ++next) {
    for (const int input : required[next]->inputs) {
      if (const auto found = unvisited.extract(input)) {
        required.push_back(found.mapped());
      }
    }
  }
  return required;
}

/// The controller reports only text. A line that names no resource, such as one about fencing or a
/// lost daemon, may concern all of them.
bool concerns(std::string_view line, const std::set<std::string_view>& related,
              const std::set<std::string_view>& all) {
  bool names_other = false;
  std::string_view previous;
  while (!line.empty()) {
    const std::string_view word = take_until(line, ' ');
    const std::string_view name = word.substr(0, word.find_first_of(":,;"));
    if (related.contains(name)) {
      return true;
    }
    // A remote node has the name of its connection resource.
    names_other = names_other || (all.contains(name) && previous != "fence" && !previous.empty());
    previous = word;
  }
  return !names_other;
}

}  // namespace

Strings waits_of(const model::ClusterState& state, const model::TransitionGraph& graph,
                 const model::ClusterStatus& cluster, int primitive) {
  if (cluster.idle && cluster.blocked.empty() && !cluster.stale) {
    return {};
  }
  const model::Resource& resource = state.resource(primitive);
  const std::vector<const GraphAction*> required = required_actions(graph, resource);
  const bool is_down = resource.running_on.empty() && resource.target_role != model::Role::stopped;
  if (required.empty() && !is_down && !resource.start_pending) {
    return {};
  }
  std::set<std::string_view> related = {resource.base};
  for (const GraphAction* action : required) {
    if (!action->resource.empty()) {
      related.insert(base_name(action->resource));
    }
  }
  std::set<std::string_view> all;
  for (const model::Resource& each : state.resources) {
    all.insert(each.base);
  }
  Strings waits;
  if (cluster.stale) {
    waits.emplace_back("corosync is not delivering messages on this node");
  }
  for (const std::string& sentence : cluster.blocked) {
    if (concerns(sentence, related, all)) {
      waits.push_back(sentence);
    }
  }
  for (const std::string& sentence : cluster.waiting) {
    if (concerns(std::string_view(sentence).substr(0, sentence.find(" wait")), related, all)) {
      waits.push_back(sentence);
    }
  }
  const auto add_in_flight = [&](bool only_related) {
    for (const std::string& action : cluster.in_flight) {
      if (!only_related || concerns(action, related, all)) {
        waits.push_back(action + " is in progress");
      }
    }
  };
  add_in_flight(true);
  if (waits.empty() && !required.empty()) {
    add_in_flight(false);  // The DC names only its first waits, and also limits the actions.
  }
  if (waits.size() > kMaxWaits) {
    const std::size_t more = waits.size() - kMaxWaits;
    waits.resize(kMaxWaits);
    waits.push_back(formatted("{} more are listed by 'mainstay status --full'", more));
  }
  return waits;
}

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/resource_tree.h"

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "core/forecast/services.h"

namespace mainstay::report {
namespace {

using model::ClusterState;
using model::Resource;
using model::Role;
using model::Variant;

using EntriesById = std::unordered_map<std::string_view, int>;

/// A member has inherited the target-role of its parent, unless it overrides that.
bool may_have_instances(const ClusterState& state, const Resource& resource) {
  return !resource.removed && (resource.variant != Variant::clone || resource.clone_max > 0) &&
         (resource.parent < 0 || may_have_instances(state, state.resource(resource.parent)));
}

void add_entries(const ClusterState& state, int index, int parent, EntriesById& known,
                 ResourceTree& tree) {
  const Resource& resource = state.resource(index);
  const auto [found, is_new] = known.emplace(resource.base, static_cast<int>(tree.entries.size()));
  const int own = found->second;
  if (is_new) {
    tree.entries.push_back(
        {.id = resource.base,
         .variant = resource.variant,
         .parent = parent,
         .is_enabled = resource.target_role != Role::stopped && may_have_instances(state, resource),
         .is_device = resource.agent.standard == "stonith",
         .is_removed = resource.removed && parent < 0});
    if (parent >= 0) {
      tree.entries[static_cast<std::size_t>(parent)].children.push_back(own);
    }
  }
  tree.entries[static_cast<std::size_t>(own)].instances.push_back(index);
  tree.entry_of[static_cast<std::size_t>(index)] = own;
  for (const int child : resource.children) {
    add_entries(state, child, own, known, tree);
  }
}

void add_once(Strings& names, const std::string& name) {
  if (const auto place = std::ranges::lower_bound(names, name);
      place == names.end() || *place != name) {
    names.insert(place, name);
  }
}

/// The state that matters most to an administrator.
RunState leading_state(const std::vector<RunState>& states, bool is_enabled) {
  for (const RunState each : {RunState::blocked, RunState::failed, RunState::unknown,
                              RunState::stopping, RunState::starting, RunState::partial,
                              RunState::not_promoted, RunState::started, RunState::stopped}) {
    if (std::ranges::contains(states, each)) {
      return each == RunState::stopped && !is_enabled ? RunState::disabled : each;
    }
  }
  return RunState::disabled;
}

void assess_primitive(const ClusterState& state, ResourceEntry& entry) {
  std::vector<RunState> states;
  for (const int index : entry.instances) {
    const Resource& instance = state.resource(index);
    states.push_back(state_of_instance(state, instance));
    entry.is_managed = entry.is_managed && instance.managed;
    for (const int node : instance.running_on) {
      const std::string& name = state.nodes[static_cast<std::size_t>(node)].name;
      add_once(entry.nodes, name);
      if (forecast::works_promoted(state, instance)) {
        add_once(entry.promoted, name);
      }
    }
  }
  entry.state = leading_state(states, entry.is_enabled);
  entry.is_connection = state.resource(entry.instances.front()).is_remote;
  entry.is_down =
      entry.is_enabled && !entry.is_connection && !std::ranges::contains(states, RunState::started);
}

void assess_collective(const ClusterState& state, const ResourceTree& tree, ResourceEntry& entry) {
  std::vector<RunState> states;
  entry.is_device = !entry.children.empty();
  for (const int index : entry.children) {
    const ResourceEntry& child = tree.at(index);
    states.push_back(child.state);
    entry.is_enabled = entry.is_enabled || child.is_enabled;
    entry.is_managed = entry.is_managed && child.is_managed;
    entry.is_device = entry.is_device && child.is_device;
    entry.is_down = entry.is_down || child.is_down;
    for (const std::string& node : child.nodes) {
      add_once(entry.nodes, node);
    }
    for (const std::string& node : child.promoted) {
      add_once(entry.promoted, node);
    }
  }
  entry.state = leading_state(states, entry.is_enabled);
  const Resource& resource = state.resource(entry.instances.front());
  if (entry.variant == Variant::bundle) {  // One working replica is enough.
    entry.is_down = resource.bundled >= 0
                        ? tree.at(tree.entry_of[static_cast<std::size_t>(resource.bundled)]).is_down
                        : entry.is_down && entry.state != RunState::started;
  }
  const bool lacks_promotion = forecast::requires_promotion(resource) && entry.promoted.empty() &&
                               entry.is_enabled && !entry.nodes.empty();
  if (entry.state == RunState::started && (entry.is_down || lacks_promotion)) {
    entry.state = entry.is_down ? RunState::partial : RunState::not_promoted;
  }
  entry.is_down = entry.is_down || lacks_promotion;
}

bool is_left_behind(const ClusterState& state, const ResourceEntry& entry) {
  const auto awaits_fencing = [&](const model::NodeState& node) {
    return node.unclean && std::ranges::contains(entry.nodes, node.name);
  };
  return entry.is_down && entry.state == RunState::unknown &&
         std::ranges::none_of(state.nodes, awaits_fencing);
}

}  // namespace

RunState state_of_instance(const ClusterState& state, const Resource& instance) {
  switch (forecast::state_of(state, instance)) {
    case forecast::InstanceState::stopped:
      return RunState::stopped;
    case forecast::InstanceState::lost:
      return RunState::unknown;
    case forecast::InstanceState::failed:
      return instance.blocked ? RunState::blocked : RunState::failed;
    case forecast::InstanceState::starting:
      return RunState::starting;
    case forecast::InstanceState::stopping:
      return RunState::stopping;
    case forecast::InstanceState::working:
      break;
  }
  return RunState::started;
}

const char* run_state_text(RunState state) {
  switch (state) {
    case RunState::started:
      return "started";
    case RunState::starting:
      return "starting";
    case RunState::stopping:
      return "stopping";
    case RunState::disabled:
      return "disabled";
    case RunState::stopped:
      return "stopped";
    case RunState::partial:
      return "partially started";
    case RunState::not_promoted:
      return "not promoted";
    case RunState::failed:
      return "failed";
    case RunState::blocked:
      return "blocked";
    case RunState::unknown:
      break;
  }
  return "unknown";
}

const char* variant_text(Variant variant) {
  switch (variant) {
    case Variant::primitive:
      return "primitive";
    case Variant::group:
      return "group";
    case Variant::clone:
      return "clone";
    case Variant::bundle:
      return "bundle";
  }
  return "unknown";
}

int ResourceTree::find(const std::string& id) const {
  const auto found = std::ranges::find(entries, id, &ResourceEntry::id);
  return found == entries.end() ? -1 : static_cast<int>(found - entries.begin());
}

int ResourceTree::top_of(int index) const {
  return at(index).parent < 0 ? index : top_of(at(index).parent);
}

std::vector<const ResourceEntry*> ResourceTree::units() const {
  std::vector<const ResourceEntry*> all;
  for (const ResourceEntry& entry : entries) {
    const bool is_unit = entry.parent < 0 ? entry.variant != Variant::group
                                          : at(top_of(entry.parent)).variant == Variant::group;
    if (is_unit && !entry.is_removed && !entry.is_connection) {
      all.push_back(&entry);
    }
  }
  return all;
}

ResourceTree resource_tree(const ClusterState& state) {
  ResourceTree tree{.entries = {}, .entry_of = std::vector<int>(state.resources.size(), -1)};
  EntriesById known;
  for (const int index : state.top_level) {
    if (!state.resource(index).removed || !state.resource(index).running_on.empty()) {
      add_entries(state, index, -1, known, tree);
    }
  }
  for (std::size_t index = tree.entries.size(); index-- > 0;) {
    ResourceEntry& entry = tree.entries[index];
    if (entry.variant == Variant::primitive) {
      assess_primitive(state, entry);
    } else {
      assess_collective(state, tree, entry);
    }
    entry.is_left_behind = is_left_behind(state, entry);
  }
  return tree;
}

}  // namespace mainstay::report

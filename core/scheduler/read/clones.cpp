// SPDX-License-Identifier: Apache-2.0
// What a clone says of its instances: how many there are, whether they can be told apart or
// promoted.
#include <algorithm>

#include "core/base/format.h"
#include "core/scheduler/read/parts.h"
#include "core/scheduler/read/told_meta.h"

namespace mainstay::scheduler {
namespace {

using model::Resource;

constexpr int kMaxInstances = 10'000;

/// The nodes that count for clone-max: those of bundles do from there on unless they are
/// configured, those of removed connections never.
int nodes_so_far(const Reading& reading) {
  const auto& nodes = reading.state.nodes;
  return static_cast<int>(
      std::count_if(nodes.begin(), nodes.end(), [](const model::NodeState& node) {
        return !node.of_removed &&
               (!node.of_bundle || node.configured || node.remote_resource >= 0);
      }));
}

/// Whether all that is cloned can be told apart.
bool can_be_unique(Reading& reading, pugi::xml_node cloned) {
  const auto members = cloned.children("primitive");
  const auto can = [&](pugi::xml_node raw) {
    return knows_instances({attr(merge_template(reading, raw), "class"), "", ""});
  };
  return std::string_view(cloned.name()) == "primitive"
             ? can(cloned)
             : std::all_of(members.begin(), members.end(), can);
}

/// A plan needs memory for each instance. Small surpluses stay, because Pacemaker lists them as
/// stopped instances.
void limit_instances(Reading& reading, Resource& clone) {
  constexpr int kAlwaysCreated = 256;
  if (clone.clone_max <= kAlwaysCreated) {
    return;
  }
  const std::int64_t fit = std::int64_t{nodes_so_far(reading)} * clone.clone_node_max;
  const auto limit = static_cast<int>(std::clamp<std::int64_t>(fit, kAlwaysCreated, kMaxInstances));
  if (clone.clone_max > limit && fit > limit) {  // Otherwise the surplus could not run anyway.
    reading.state.problems.push_back(
        formatted("{} has clone-max={}, but only {} instances are created. Lower clone-max",
                  clone.id, clone.clone_max, limit));
  }
  clone.clone_max = std::min(clone.clone_max, limit);
}

}  // namespace

bool knows_instances(const model::AgentName& agent) {
  return agent.standard == "ocf" || agent.standard == "stonith";
}

bool cannot_be_promoted(Reading& reading, pugi::xml_node raw) {
  return std::string_view(raw.name()) == "primitive" &&
         attr(merge_template(reading, raw), "class") != "ocf";
}

void read_clone(Reading& reading, pugi::xml_node cloned, Resource& clone) {
  const auto number = [&](const char* name, const char* old, int fallback) {
    auto it = clone.meta.find(name);
    if (it == clone.meta.end()) {
      it = clone.meta.find(old);
    }
    return it == clone.meta.end() ? fallback : std::max(0, parse_int(it->second, 0));
  };
  clone.clone_node_max = number("clone-node-max", "clone-node-max", 1);
  clone.clone_max = number("clone-max", "clone-max", -1);
  if (clone.clone_max < 0) {
    clone.clone_max = std::max(1, nodes_so_far(reading));
  }
  clone.clone_min = number("clone-min", "clone-min", 0);
  clone.unique = read_bool(clone.meta, "globally-unique", clone.clone_node_max > 1);
  if (clone.unique && !can_be_unique(reading, cloned)) {
    clone.unique = false;
    clone.clone_max = std::min(clone.clone_max, nodes_so_far(reading));
  }
  clone.clone_node_max = clone.unique ? clone.clone_node_max : std::min(clone.clone_node_max, 1);
  limit_instances(reading, clone);
  clone.meta["globally-unique"] = clone.unique ? "true" : "false";
  clone.explicit_meta["globally-unique"] = clone.meta["globally-unique"];
  if (clone.promotable) {
    clone.promoted_max = number("promoted-max", "master-max", 1);
    clone.promoted_node_max = number("promoted-node-max", "master-node-max", 1);
  }
  clone.ordered = read_bool(clone.meta, "ordered", false);
  clone.interleave = read_bool(clone.meta, "interleave", false);
  if (clone.meta.find("resource-stickiness") == clone.meta.end()) {
    clone.meta["resource-stickiness"] = "1";
  }
}

model::Values told_meta(const model::ClusterState& state, const Resource& resource) {
  model::Values meta = resource.meta;
  for (int parent = resource.parent; parent >= 0; parent = state.resources[at(parent)].parent) {
    const Resource& clone = state.resources[at(parent)];
    if (clone.variant != model::Variant::clone) {
      continue;
    }
    constexpr std::size_t kToCome = 15;  // these, and those of an action
    meta.reserve(meta.size() + kToCome);
    const std::size_t colon = resource.id.rfind(':');
    meta["clone"] = colon == std::string::npos ? "0" : resource.id.substr(colon + 1);
    meta["clone-max"] = std::to_string(clone.clone_max);
    meta["clone-node-max"] = std::to_string(clone.clone_node_max);
    meta["globally-unique"] = clone.unique ? "true" : "false";
    meta["notify"] = clone.notify ? "true" : "false";
    if (clone.promotable) {
      for (const char* name : {"promoted-max", "master-max"}) {
        meta[name] = std::to_string(clone.promoted_max);
      }
      for (const char* name : {"promoted-node-max", "master-node-max"}) {
        meta[name] = std::to_string(clone.promoted_node_max);
      }
    }
  }
  return meta;
}

}  // namespace mainstay::scheduler

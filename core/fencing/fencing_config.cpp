// SPDX-License-Identifier: Apache-2.0
// See fencing_config.h. Pacemaker Explained, "Fencing"; where several entries of the topology match
// a target and none has its name, the first in the CIB counts.
#include "core/fencing/fencing_config.h"

#include <regex.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/excerpt.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/cib/settings.h"
#include "core/cib/unfinished.h"
#include "core/fencing/fencing_excerpt.h"
#include "core/fencing/watchdog_record.h"
#include "core/model/score.h"
#include "core/scheduler/read/digests.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::fencing {
namespace {

using model::ClusterState;
using model::Resource;

constexpr int kMaxLevels = 9;

bool is_disabled(const ClusterState& state, int resource) {
  for (int at = resource; at >= 0; at = state.resource(at).parent) {
    if (state.resource(at).target_role == model::Role::stopped) {
      return true;
    }
  }
  return false;
}

/// A device need not be started to be used: only a constraint keeps it from a node. Bad node
/// health does not, because that node may be the only one that is left to fence.
bool may_run(const ClusterState& state, int resource, int node) {
  int score = 0;
  bool named = state.options.symmetric;
  for (int at = resource; at >= 0; at = state.resource(at).parent) {
    for (const model::LocationConstraint& location : state.locations) {
      for (const auto& [where, worth] : location.nodes) {
        if (location.resource == at && where == node &&
            (worth >= 0 || location.id != model::kNodeHealthConstraint)) {
          score = model::add_scores(score, worth);
          named = true;
        }
      }
    }
  }
  return named && score >= 0;
}

std::vector<std::string> places_of(const ClusterState& state, int resource,
                                   const std::string& target, Places places) {
  std::vector<std::string> proven;
  std::vector<std::string> others;
  const Resource& device = state.resource(resource);
  for (int node = 0; node < static_cast<int>(state.nodes.size()); ++node) {
    const model::NodeState& place = state.nodes[static_cast<std::size_t>(node)];
    if (place.type != model::NodeType::member || (!place.online && places != Places::all) ||
        place.name == target || !may_run(state, resource, node)) {
      continue;
    }
    const auto& running = device.running_on;
    const bool works = !device.failed && std::ranges::contains(running, node);
    (works ? proven : others).push_back(place.name);
  }
  proven.insert(proven.end(), others.begin(), others.end());
  return proven;
}

/// As in Pacemaker, such a resource never fences: it lists the nodes that the built-in watchdog
/// device may fence.
bool limits_watchdog(const Resource& resource) {
  return resource.agent.standard == "stonith" && resource.agent.type == "fence_watchdog" &&
         !resource.removed;
}

bool watchdog_covers(const ClusterState& state, const std::string& target) {
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const Resource& resource = state.resource(index);
    if (limits_watchdog(resource)) {
      const Device limit{.parameters = resource.parameters.common};
      return !is_disabled(state, index) && (!query_of(limit).empty() || can_fence(limit, target));
    }
  }
  return true;
}

std::vector<Device> devices_of(const ClusterState& state, const std::string& target,
                               Places places) {
  std::vector<Device> devices;
  std::set<std::string> known;  // a clone has several instances of one device
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const Resource& resource = state.resource(index);
    if (resource.variant != model::Variant::primitive || resource.agent.standard != "stonith" ||
        resource.removed || limits_watchdog(resource) || is_disabled(state, index) ||
        !known.insert(resource.base).second) {
      continue;
    }
    const auto implementation = resource.meta.find("agent-implementation");
    devices.push_back({.id = resource.base,
                       .agent = resource.agent,
                       .parameters = resource.parameters.common,
                       .places = places_of(state, index, target, places),
                       .unfences = resource.provides_unfencing,
                       .force_shell = implementation != resource.meta.end() &&
                                      implementation->second == "shell"});
    const int own = state.find_node(target);
    devices.back().runs_on_target =
        own >= 0 && state.nodes[static_cast<std::size_t>(own)].online && may_run(state, index, own);
    for (const auto& [node, values] : resource.parameters.by_node) {
      devices.back().parameters_by_node[state.nodes[static_cast<std::size_t>(node)].name] = values;
    }
  }
  return devices;
}

/// None if the target has no watchdog, or one that is too slow for the time that the cluster waits.
/// A remote node without an active resource does not reset itself.
std::optional<Device> watchdog_of(const cib::Document& document, const ClusterState& state,
                                  const std::string& target, Places places) {
  const Duration wait = state.options.watchdog_timeout;
  auto feeds = cib::transient_attribute(document, target, kWatchdogAttribute);
  // A node that this cluster has not seen has no transient attributes.
  const int index = state.find_node(target);
  const bool is_online = index >= 0 && state.nodes[static_cast<std::size_t>(index)].online;
  if (!feeds && state.options.have_quorum && index >= 0 && !is_online) {
    feeds = recorded_watchdog(document, target);
  }
  const auto reset = cib::parse_duration(feeds.value_or(""));
  if (!reset || *reset <= Duration{0} || wait < 2 * *reset || !watchdog_covers(state, target) ||
      cib::may_miss_arrival(document, target)) {
    return std::nullopt;
  }
  Device device{.id = kWatchdog,
                .parameters = {{"pcmk_host_check", "none"},
                               {"pcmk_action_limit", "-1"},
                               {"pcmk_delay_base", std::to_string(wait.count()) + "ms"}},
                .kind = DeviceKind::watchdog};
  device.runs_on_target = is_online;
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::member && (node.online || places == Places::all) &&
        node.name != target) {
      device.places.push_back(node.name);
    }
  }
  return device;
}

model::Values unfenced_attributes(const ClusterState& state, const std::string& target) {
  const auto node = std::find_if(state.nodes.begin(), state.nodes.end(),
                                 [&](const model::NodeState& it) { return it.name == target; });
  return state.options.have_unfencing && node != state.nodes.end()
             ? scheduler::unfencing_attributes(state, static_cast<int>(node - state.nodes.begin()))
             : model::Values{};
}

bool matches(const std::string& pattern, const std::string& name) {
  regex_t compiled;
  if (::regcomp(&compiled, pattern.c_str(), REG_EXTENDED | REG_NOSUB) != 0) {
    return false;
  }
  const bool found = ::regexec(&compiled, name.c_str(), 0, nullptr, 0) == 0;
  ::regfree(&compiled);
  return found;
}

std::vector<std::string> names_in(const std::string& list) {
  std::vector<std::string> names(1);
  for (const char c : list) {
    if (c == ',') {
      names.emplace_back();
    } else if (c != ' ') {
      names.back() += c;
    }
  }
  std::erase(names, "");
  return names;
}

std::vector<Level> levels_of(const cib::Document& document, const std::string& target) {
  const pugi::xml_node configuration = document.root().child("configuration");
  // A node's transient attributes must not change which devices may fence it.
  const model::Values attributes = cib::Settings(document).permanent_attributes(target);
  struct Entry {
    std::string key;  ///< entries of one key belong together
    bool by_name = false;
    std::map<int, Level> levels;
  };
  std::vector<Entry> entries;
  for (const pugi::xml_node& level :
       configuration.child("fencing-topology").children("fencing-level")) {
    const std::string name = level.attribute("target").value();
    const std::string pattern = level.attribute("target-pattern").value();
    const std::string attribute = level.attribute("target-attribute").value();
    const std::string value = level.attribute("target-value").value();
    const int index = level.attribute("index").as_int();
    const bool fits = name.empty()
                          ? (pattern.empty() ? !attribute.empty() && !value.empty() &&
                                                   cib::value_in(attributes, attribute) == value
                                             : matches(pattern, target))
                          : is_same_node(name, target);
    if (!fits || index < 1 || index > kMaxLevels) {
      continue;
    }
    const std::string key = formatted("{}\n{}\n{}\n{}", name.empty(), pattern, attribute, value);
    auto entry = std::find_if(entries.begin(), entries.end(),
                              [&](const Entry& known) { return known.key == key; });
    if (entry == entries.end()) {
      entry = entries.insert(entries.end(), Entry{key, !name.empty(), {}});
    }
    entry->levels[index] = {index, names_in(level.attribute("devices").value())};
  }
  std::stable_partition(entries.begin(), entries.end(),
                        [](const Entry& entry) { return entry.by_name; });
  std::vector<Level> levels;
  if (!entries.empty()) {
    for (const auto& [index, level] : entries.front().levels) {
      levels.push_back(level);
    }
  }
  return levels;
}

}  // namespace

const Device* watchdog_in(const FencingConfig& config) {
  const auto found = std::find_if(config.devices.begin(), config.devices.end(),
                                  [](const Device& it) { return it.kind == DeviceKind::watchdog; });
  return found == config.devices.end() ? nullptr : &*found;
}

std::vector<std::string> nodes_without_watchdog(const cib::Document& document,
                                                const ClusterState& state) {
  std::vector<std::string> names;
  if (!state.options.fencing_enabled || state.options.maintenance_mode ||
      state.options.watchdog_timeout <= Duration{0}) {
    return names;
  }
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::member && node.online && !node.pending && !node.maintenance &&
        !node.shutdown && watchdog_covers(state, node.name) &&
        !watchdog_of(document, state, node.name, Places::all)) {
      names.push_back(node.name);
    }
  }
  return names;
}

std::vector<std::pair<std::string, std::string>> distrusted_devices(const ClusterState& state,
                                                                    const cib::Document& document) {
  std::vector<std::pair<std::string, std::string>> found;
  for (const model::NodeState& node : state.nodes) {
    const auto first = node.attributes.lower_bound(kDistrustPrefix);
    if (first == node.attributes.end() || !first->first.starts_with(kDistrustPrefix)) {
      continue;
    }
    for (const Device& device : config_of(document, state, node.name).devices) {
      if (device.is_distrusted) {
        found.emplace_back(device.id, node.name);
      }
    }
  }
  return found;
}

std::string listed_name(const cib::Document& document, const std::string& name) {
  if (!cib::lists_node(document, name)) {
    for (const pugi::xml_node& node : document.root().child("configuration").child("nodes")) {
      if (is_same_node(node.attribute("uname").value(), name)) {
        return node.attribute("uname").value();
      }
    }
  }
  return name;
}

void add_target_as_executor(FencingConfig& config, const std::string& target) {
  for (Device& device : config.devices) {
    if (device.runs_on_target) {
      device.places.push_back(target);
    }
  }
}

Result<FencingConfig> read_fencing_config(const cib::Document& document, const std::string& target,
                                          LocalTime now, const std::optional<Side>& side,
                                          Places places) {
  pugi::xml_document excerpt;
  const pugi::xml_node root = cib::has_more_elements(document, cib::kLargeCib)
                                  ? fencing_excerpt(document.root(), target, excerpt)
                                  : document.root();
  const Result<ClusterState> state = scheduler::read_cluster_state(root, now);
  if (!state) {
    return state.error();
  }
  FencingConfig config = config_of(document, *state, target, places);
  config.race_delay = side ? race_delay(document, *state, *side, target) : std::nullopt;
  return config;
}

FencingConfig config_of(const cib::Document& document, const ClusterState& state,
                        const std::string& target, Places places) {
  std::vector<Device> devices = devices_of(state, target, places);
  for (Device& device : devices) {
    const auto distrust = cib::transient_attribute(document, target, kDistrustPrefix + device.id);
    device.is_distrusted = distrust && *distrust == distrust_of(device);
    if (device.is_distrusted && places != Places::for_queries) {
      device.places.clear();
      device.runs_on_target = false;
    }
  }
  if (auto watchdog = watchdog_of(document, state, target, places)) {
    devices.push_back(std::move(*watchdog));
  }
  return FencingConfig{.devices = std::move(devices),
                       .levels = levels_of(document, target),
                       .timeout = state.options.fencing_timeout,
                       .delay = priority_delay(state, target),
                       .unfenced_attributes = unfenced_attributes(state, target)};
}

}  // namespace mainstay::fencing

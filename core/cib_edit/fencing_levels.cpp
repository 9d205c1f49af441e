// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/fencing_levels.h"

#include <algorithm>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/number.h"
#include "core/cib/settings.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"

namespace mainstay::cib_edit {
namespace {

constexpr int kMaxLevels = 9;

/// The target of a fencing-level.
struct Target {
  Options attributes;
  std::string name;  ///< the node, the pattern or the attribute
};

/// NODE, node%NODE, regexp%PATTERN or attrib%NAME=VALUE.
Result<Target> target_of(const std::string& word) {
  const std::size_t percent = word.find('%');
  const std::string kind = percent == std::string::npos ? "" : word.substr(0, percent);
  const std::string value = percent == std::string::npos ? word : word.substr(percent + 1);
  if (kind.empty() || kind == "node") {
    return Target{{{"target", value}}, value};
  }
  if (kind == "regexp") {
    return Target{{{"target-pattern", value}}, value};
  }
  if (kind != "attrib") {
    return fail(Errc::invalid_input, formatted("'{}' is not an allowed type for '{}', use attrib, "
                                               "node, regexp",
                                               kind, word));
  }
  const auto pair = split_option(value);
  return pair ? Result<Target>(
                    Target{{{"target-attribute", pair->first}, {"target-value", pair->second}},
                           pair->first})
              : pair.error();
}

/// "f1 f2" or "f1,f2", as a fencing-level has it.
std::string device_list(const Strings& args) {
  Strings devices;
  for (const std::string& word : args) {
    std::istringstream list(word);
    for (std::string device; std::getline(list, device, ',');) {
      devices.push_back(device);
    }
  }
  return join(devices, ",");
}

Options own_target(const pugi::xml_node& level) {
  Options target;
  for (const char* name : {"target", "target-pattern", "target-attribute", "target-value"}) {
    if (const auto attribute = level.attribute(name)) {
      target[name] = attribute.value();
    }
  }
  return target;
}

Result<int> level_number(const std::string& word) {
  const int level = parse_number<int>(word).value_or(0);
  if (level < 1 || level > kMaxLevels) {
    return fail(Errc::invalid_input, "'" + word + "' is not a valid fencing level. Use 1 to 9");
  }
  return level;
}

std::string target_text(const pugi::xml_node& level) {
  const auto value_of = [&](const char* name) { return level.attribute(name).value(); };
  return level.attribute("target-pattern")
             ? formatted("Target (regexp): {}", value_of("target-pattern"))
         : level.attribute("target-attribute")
             ? formatted("Target: {}={}", value_of("target-attribute"), value_of("target-value"))
             : formatted("Target: {}", value_of("target"));
}

/// Levels that are to go: of a target, with exactly these devices, or both. Empty: of any.
struct Chosen {
  Options target;
  std::string devices;
};

/// "[target TARGET] [stonith DEVICE…]". Without these words, as older releases had it, a word alone
/// may be either, and several are a target and its devices, or devices.
Result<std::vector<Chosen>> chosen_levels(Strings args) {
  if (args.empty()) {
    return std::vector<Chosen>{{}};
  }
  if (args[0] != "target" && args[0] != "stonith") {
    const auto target = target_of(args[0]);
    if (!target) {
      return target.error();
    }
    return std::vector<Chosen>{
        {target->attributes, device_list(Strings(args.begin() + 1, args.end()))},
        {{}, device_list(args)}};
  }
  Chosen chosen;
  if (args[0] == "stonith") {  // The keywords may come in either order.
    std::rotate(args.begin(), std::find(args.begin(), args.end(), "target"), args.end());
  }
  const auto devices = std::find(args.begin(), args.end(), "stonith");
  if (args[0] == "target") {
    const auto target = target_of(args.size() > 1 ? args[1] : "");
    if (!target || devices - args.begin() != 2) {
      return target ? fail(Errc::invalid_input, "'target' requires exactly one target")
                    : target.error();
    }
    chosen.target = target->attributes;
  }
  if (devices != args.end()) {
    chosen.devices = device_list(Strings(devices + 1, args.end()));
    if (chosen.devices.empty()) {
      return fail(Errc::invalid_input, "'stonith' requires at least one fence device");
    }
  }
  return std::vector<Chosen>{chosen};
}

/// `level`: 0 for all.
CibChange remove_levels(const cib::Document& cib, int level, const std::vector<Chosen>& chosen) {
  CibChange change;
  for (const pugi::xml_node& each : section(cib, "fencing-topology").children("fencing-level")) {
    const auto is_meant = [&](const Chosen& one) {
      return (one.target.empty() || own_target(each) == one.target) &&
             (one.devices.empty() || one.devices == each.attribute("devices").value());
    };
    if ((level == 0 || each.attribute("index").as_int() == level) &&
        std::any_of(chosen.begin(), chosen.end(), is_meant)) {
      remove_element(change.edits, each);
    }
  }
  return change;
}

}  // namespace

agent::AgentInfo as_device(agent::AgentInfo info) {
  std::erase_if(info.parameters, [](const auto& parameter) { return parameter.name == "action"; });
  for (agent::ParameterInfo& parameter : info.parameters) {
    if (parameter.name == "port" || parameter.name == "plug") {
      parameter.required = false;
    }
  }
  for (const char* action : {"start", "stop"}) {  // the cluster's own, but they take timeouts
    if (!agent::has_action(info, action)) {
      info.actions.push_back({.name = action});
    }
  }
  const auto add = [&](const std::string& name, const std::string& text) {
    agent::ParameterInfo parameter;
    parameter.name = name;
    parameter.shortdesc = text;
    info.parameters.push_back(std::move(parameter));
  };
  add("pcmk_host_list", "Nodes that this device can fence, for example node1,node2");
  add("pcmk_host_map",
      "Mapping of node names to the device's ports or plugs, for example node1:1;node2:2");
  add("pcmk_host_check",
      "Method that determines which nodes the device can fence: static-list, dynamic-list, status, "
      "or none (every node)");
  add("pcmk_host_argument", "Agent parameter that receives the node to fence, if it is not plug");
  add("pcmk_delay_base",
      "Fixed delay before fencing. It can differ per node, for example node1:0s;node2:5s");
  add("pcmk_delay_max", "Upper limit of a random delay before fencing");
  add("pcmk_action_limit",
      "Maximum number of concurrent fencing operations that one node runs with this device "
      "(default: 1). -1 means no limit");
  for (const std::string action : {"reboot", "off", "on", "monitor", "status", "list"}) {
    add("pcmk_" + action + "_action", "Action to send to the agent instead of " + action);
    add("pcmk_" + action + "_timeout",
        "Timeout for the " + action + " action, instead of stonith-timeout");
    add("pcmk_" + action + "_retries",
        "Maximum number of attempts for the " + action + " action (default: 2)");
  }
  return info;
}

Result<CibChange> add_fencing_level(const cib::Document& cib, const Strings& typed, bool force) {
  Strings args = typed;
  std::string id;
  if (!args.empty() && args.back().starts_with("id=")) {
    id = args.back().substr(3);
    args.pop_back();
    if (const Status usable = check_id(id, "fencing level ID"); !usable) {
      return usable.error();
    }
    if (find_by_id(cib, id)) {
      return fail(Errc::already_exists, "'" + id + "' already exists");
    }
  }
  if (args.size() < 3) {
    return fail(Errc::invalid_input,
                "a fencing level requires a level number, a target and at least one fence device");
  }
  const auto level = level_number(args[0]);
  if (!level) {
    return level.error();
  }
  const auto target = target_of(args[1]);
  if (!target) {
    return target.error();
  }
  const auto node = target->attributes.find("target");
  if (node != target->attributes.end() && !is_node_name(cib, node->second) && !force) {
    Error error = no_such_node(node->second);
    error.context += ", use --force to override";
    return error;
  }
  const Strings known = device_ids(cib);
  const std::string devices = device_list(Strings(args.begin() + 2, args.end()));
  std::istringstream each_device(devices);
  for (std::string device; std::getline(each_device, device, ',');) {
    if (!std::ranges::contains(known, device) && !force) {
      return fail(Errc::not_found,
                  "Stonith resource '" + device + "' does not exist, use --force to override");
    }
  }
  for (const pugi::xml_node& each : section(cib, "fencing-topology").children("fencing-level")) {
    if (each.attribute("index").as_int() == *level && own_target(each) == target->attributes) {
      return fail(Errc::already_exists, "fencing level " + args[0] + " for " + args[1] +
                                            " already exists. Remove it first");
    }
  }
  pugi::xml_document scratch;
  pugi::xml_node topology = scratch.append_child("fencing-topology");
  pugi::xml_node added = topology.append_child("fencing-level");
  added.append_attribute("id") =
      free_id(cib, id.empty() ? formatted("fl-{}-{}", as_id(target->name), *level) : id).c_str();
  added.append_attribute("index") = *level;
  for (const auto& [name, value] : target->attributes) {
    added.append_attribute(name.c_str()) = value.c_str();
  }
  added.append_attribute("devices") = devices.c_str();
  CibChange change;
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::merge;
  edit.path = "/cib/configuration";
  edit.xml = xml_text(topology);
  change.edits.push_back(std::move(edit));
  return change;
}

Result<CibChange> remove_fencing_level(const cib::Document& cib, const Strings& args) {
  if (args.empty()) {
    return fail(Errc::invalid_input,
                "a level number is required. Expected: LEVEL [target TARGET] [stonith DEVICE…]");
  }
  const auto level = level_number(args[0]);
  if (!level) {
    return level.error();
  }
  const auto chosen = chosen_levels(Strings(args.begin() + 1, args.end()));
  if (!chosen) {
    return chosen.error();
  }
  CibChange change = remove_levels(cib, *level, *chosen);
  return change.edits.empty() ? fail(Errc::not_found, "no matching fencing level exists")
                              : Result<CibChange>(std::move(change));
}

Result<CibChange> clear_fencing_levels(const cib::Document& cib, const Strings& args) {
  const auto chosen = chosen_levels(args);
  if (!chosen) {
    return chosen.error();
  }
  CibChange change = remove_levels(cib, 0, *chosen);
  return change.edits.empty() && chosen->size() == 1 && !args.empty()
             ? fail(Errc::not_found, "no fencing level matches " + join(args, " "))
             : Result<CibChange>(std::move(change));
}

void release_fencing_levels(CibChange& change, const cib::Document& cib, const Strings& devices) {
  for (const pugi::xml_node& level : section(cib, "fencing-topology").children("fencing-level")) {
    const std::string all = level.attribute("devices").value();
    Strings left;
    std::istringstream list(all);
    for (std::string device; std::getline(list, device, ',');) {
      if (!std::ranges::contains(devices, device)) {
        left.push_back(device);
      }
    }
    cib::Edit edit;
    edit.path = path_of(level);
    edit.kind = left.empty() ? cib::Edit::Kind::remove : cib::Edit::Kind::set_attributes;
    if (!left.empty()) {
      edit.attributes["devices"] = join(left, ",");
    }
    if (join(left, ",") != all) {
      change.edits.push_back(edit);
    }
  }
}

std::string fencing_levels_text(const cib::Document& cib) {
  std::vector<std::pair<std::string, std::map<int, std::string>>> targets;
  for (const pugi::xml_node& each : section(cib, "fencing-topology").children("fencing-level")) {
    const std::string name = target_text(each);
    auto known = std::find_if(targets.begin(), targets.end(),
                              [&](const auto& entry) { return entry.first == name; });
    if (known == targets.end()) {
      known = targets.insert(targets.end(), {name, {}});
    }
    known->second[each.attribute("index").as_int()] = each.attribute("devices").value();
  }
  std::string text;
  for (const auto& [target, levels] : targets) {
    text += target + "\n";
    for (const auto& [index, devices] : levels) {
      text += formatted("  Level {} - {}\n", index, devices);
    }
  }
  return text;
}

Strings fencing_level_faults(const cib::Document& cib) {
  Strings faults;
  const Strings known = device_ids(cib);
  const auto add = [&](std::string fault) {
    if (!std::ranges::contains(faults, fault)) {
      faults.push_back(std::move(fault));
    }
  };
  for (const pugi::xml_node& each : section(cib, "fencing-topology").children("fencing-level")) {
    if (const std::string node = each.attribute("target").value();
        !node.empty() && !is_node_name(cib, node)) {
      add("Node '" + node + "' does not exist");
    }
    std::istringstream devices(each.attribute("devices").value());
    for (std::string device; std::getline(devices, device, ',');) {
      if (!std::ranges::contains(known, device)) {
        add("Stonith resource '" + device + "' does not exist");
      }
    }
  }
  return faults;
}

bool is_in_fencing_level(const cib::Document& cib, const std::string& device) {
  CibChange without;
  release_fencing_levels(without, cib, {device});
  return !without.edits.empty();
}

Strings loss_of_fencing(const cib::Document& cib, const Strings& resources) {
  const cib::Settings settings(cib);
  bool loses_one = false;
  for (const std::string& id : device_ids(cib)) {
    bool is_named = false;
    const bool is_disabled = settings.is_disabled(find_resource(cib, id));
    for (pugi::xml_node each = find_resource(cib, id); is_resource(each); each = each.parent()) {
      is_named = is_named || std::ranges::count(resources, id_of(each)) > 0;
    }
    if (!is_named && !is_disabled) {
      return {};
    }
    loses_one = loses_one || !is_disabled;
  }
  if (!loses_one || settings.cluster().watchdog_timeout != Duration(0) ||
      !settings.cluster().fencing_enabled) {
    return {};
  }
  return {
      "no enabled fence device remains, so the cluster cannot recover from a node failure. Create "
      "or enable a fence device"};
}

Strings device_ids(const cib::Document& cib) {
  Strings ids;
  for (const pugi::xml_node& primitive : primitives_of(section(cib, "resources"))) {
    if (std::string_view(primitive.attribute("class").value()) == "stonith") {
      ids.emplace_back(primitive.attribute("id").value());
    }
  }
  return ids;
}

}  // namespace mainstay::cib_edit

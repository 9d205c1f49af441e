// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/lost_state.h"

#include <algorithm>
#include <map>
#include <string>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/config_yaml/merge.h"

namespace mainstay::config_yaml {
namespace {

/// From a setting, such as "maintenance=true", to the ID of the resource that has it.
using Settings = std::map<std::string, std::string>;
using ConstraintsByResource = std::multimap<std::string, std::string>;

/// Empty if the pair only repeats the default.
std::string restriction_of(const Element& pair) {
  const std::string& name = pair.get("name");
  const std::string value = lower_case(pair.get("value"));
  if (name == "target-role") {
    return cib::is_one_of(value, {"started", "promoted", "master"}) ? "" : name + "=" + value;
  }
  if (name == "maintenance") {
    return cib::parse_boolean(value).value_or(false) ? "maintenance=true" : "";
  }
  return name == "is-managed" && !cib::parse_boolean(value).value_or(true) ? "is-managed=false"
                                                                           : "";
}

void collect(const Element& element, Settings inherited, const ConstraintsByResource& constraints,
             std::map<std::string, Settings>& primitives) {
  if (element.kind->is_resource()) {
    for (const char* name : {"target-role", "is-managed", "maintenance"}) {
      const Element* const pair = find_pair(element, "meta_attributes", name);
      if (std::string setting = pair == nullptr ? "" : restriction_of(*pair); !setting.empty()) {
        inherited[std::move(setting)] = element.id();
      }
    }
    for (auto [each, end] = constraints.equal_range(element.id()); each != end; ++each) {
      inherited["the constraint " + each->second] = element.id();
    }
  }
  if (element.is("primitive")) {
    primitives[element.id()] = std::move(inherited);
    return;
  }
  for (const Element& child : element.children) {
    if (child.kind != nullptr && (child.kind->is_resource() || child.is("resources"))) {
      collect(child, inherited, constraints, primitives);
    }
  }
}

std::map<std::string, Settings> settings_by_primitive(const Element& root) {
  ConstraintsByResource constraints;
  if (const Element* const section = root.child("constraints")) {
    for (const Element& each : section->children) {
      if (each.is("rsc_location") && each.ownership == Ownership::run_time) {
        constraints.emplace(each.get("rsc"), each.id());
      }
    }
  }
  std::map<std::string, Settings> primitives;
  collect(root, {}, constraints, primitives);
  return primitives;
}

bool holds(const Element& element, const std::string& primitive) {
  return element.id() == primitive ||
         std::ranges::any_of(element.children, [&](const Element& child) {
           return child.kind != nullptr && child.kind->is_resource() && holds(child, primitive);
         });
}

}  // namespace

Strings lost_state(const Element& target) {
  const auto after = settings_by_primitive(target);
  const ResourceIndex remaining = index_resources(target);
  std::map<std::string, Strings> losers;
  for (const auto& [id, settings] : settings_by_primitive(*target.before)) {
    for (const auto& [setting, owner] : after.contains(id) ? settings : Settings()) {
      // If the owner still holds the primitive, the file itself has changed the setting.
      if (!after.at(id).contains(setting) &&
          !(remaining.contains(owner) && holds(*remaining.at(owner), id))) {
        losers[formatted("{} of {}", setting, owner)].push_back(id);
      }
    }
  }
  Strings sentences;
  for (const auto& [setting, ids] : losers) {
    sentences.push_back(
        formatted("run-time state is lost: {} no longer applies to {}", setting, join(ids, ", ")));
  }
  return sentences;
}

}  // namespace mainstay::config_yaml

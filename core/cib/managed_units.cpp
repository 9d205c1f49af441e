// SPDX-License-Identifier: Apache-2.0
#include "core/cib/managed_units.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/distributions.h"
#include "core/base/text.h"
#include "core/base/unit_names.h"
#include "core/base/words.h"
#include "core/cib/query.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {

Strings units_of(const Settings& settings, const pugi::xml_node& primitive,
                 const pugi::xml_node& definition) {
  const std::string_view standard = definition.attribute("class").value();
  const std::string_view type = definition.attribute("type").value();
  if (standard != "ocf") {
    return standard == "stonith" ? Strings() : Strings{std::string(type)};
  }
  Strings units;
  for (const distributions::UnitOfAgent& known : distributions::kUnitsOfAgents) {
    if (known.agent != type || known.parameter == nullptr) {
      continue;
    }
    const model::Values parameters = settings.parameters(primitive);
    if (std::string own = value_in(parameters, "unit"); !own.empty()) {
      return {std::move(own)};
    }
    const std::string value = value_in(parameters, known.parameter);
    if (value.empty() || std::ranges::contains(known.values, trimmed_end(value, "/"))) {
      units.emplace_back(known.unit);
    }
  }
  return units;
}

namespace {

pugi::xml_node resources_of(const Settings& settings) {
  return settings.document().root().child("configuration").child("resources");
}

bool bypasses_unit(const pugi::xml_node& definition) {
  return definition.attribute("class").value() == std::string_view("ocf") &&
         !std::ranges::contains(distributions::kAgentsWithUnits,
                                definition.attribute("type").value());
}

void add_units(model::ManagedUnits& all, const Settings& settings, const pugi::xml_node& parent) {
  const bool is_group = parent.name() == std::string_view("group");
  for (const pugi::xml_node& child : parent.children()) {
    const std::string_view tag = child.name();
    if (is_one_of(tag, {"group", "clone", "master"})) {
      add_units(all, settings, child);
    }
    if (tag != "primitive") {
      continue;
    }
    const char* const template_id = child.attribute("template").value();
    const pugi::xml_node pattern =
        *template_id == '\0'
            ? pugi::xml_node()
            : resources_of(settings).find_child_by_attribute("template", "id", template_id);
    const pugi::xml_node definition = pattern.empty() ? child : pattern;
    for (const std::string& type : units_of(settings, child, definition)) {
      const auto unit = systemd::unit_name(type);
      if (unit && parse_boolean(value_in(settings.meta(child), "guard-unit")).value_or(true)) {
        all.push_back({.resource = child.attribute("id").value(),
                       .unit = *unit,
                       .is_bypassed = bypasses_unit(definition),
                       .group = is_group ? parent.attribute("id").value() : ""});
      }
    }
  }
}

}  // namespace

model::ManagedUnits managed_units(const Settings& settings) {
  model::ManagedUnits all;
  add_units(all, settings, resources_of(settings));
  return all;
}

model::ManagedUnits units_on(const Settings& settings, const model::ManagedUnits& all,
                             const std::string& node) {
  const bool saves_probes = !all.empty() && may_hide_resources(settings.document());
  model::ManagedUnits units;
  for (const model::ManagedUnit& each : all) {
    if (!saves_probes || has_history(settings.document(), node, each.resource)) {
      units.emplace_back(each).may_start_by_hand = !settings.is_managed(node, each.resource);
    }
  }
  return units;
}

}  // namespace mainstay::cib

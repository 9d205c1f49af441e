// SPDX-License-Identifier: Apache-2.0
// Constraints, fencing levels and settings in the web UI.
#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/cib/settings.h"
#include "core/cib_edit/cib_index.h"
#include "core/report/ui/parts.h"
#include "core/report/ui/views.h"

namespace mainstay::report {
namespace {

/// The target has the syntax of `stonith level add`.
Json level_row(const pugi::xml_node& level) {
  std::string target = level.attribute("target").value();
  if (const pugi::xml_attribute pattern = level.attribute("target-pattern")) {
    target = formatted("regexp%{}", pattern.value());
  } else if (const pugi::xml_attribute name = level.attribute("target-attribute")) {
    target = formatted("attrib%{}={}", name.value(), level.attribute("target-value").value());
  }
  Strings devices;
  for (std::string_view rest = level.attribute("devices").value(); !rest.empty();) {
    devices.emplace_back(take_until(rest, ','));
  }
  return {{"id", cib_edit::id_of(level)},
          {"index", level.attribute("index").value()},
          {"target", target},
          {"devices", devices}};
}

}  // namespace

Json attribute_values(const pugi::xml_node& element) {
  Json values = Json::object();
  for (const pugi::xml_attribute each : element.attributes()) {
    values[each.name()] = each.value();
  }
  values.erase("id");
  return values;
}

Json settings_of(const cib::Settings& settings, const pugi::xml_node& owner, const char* set_tag) {
  const model::Values effective = owner.name() == std::string_view("crm_config")
                                      ? settings.properties()
                                      : settings.values_of(owner, set_tag);
  Options values;
  for (const auto& [name, value] : effective) {
    values.emplace(name, holds_secret(name, value) ? kHiddenSecret : value);
  }
  // Anything else in the sets is a rule, a reference or an overridden value.
  bool is_complete = !owner.attribute("template");
  std::size_t written = 0;
  for (const pugi::xml_node set : owner.children(set_tag)) {
    is_complete = is_complete && !set.attribute("id-ref");
    for (const pugi::xml_node child : set.children()) {
      is_complete = is_complete && child.attribute("name") && !child.attribute("id-ref");
      ++written;
    }
  }
  return {{"values", values}, {"complete", is_complete && written == values.size()}};
}

Json option_rows(cib::OptionOwner owner) {
  Json rows = Json::array();
  for (const cib::Option& option : cib::options_of(owner)) {
    const auto words = cib::words_of(option.kind);
    rows.push_back({{"name", option.name},
                    {"alias", option.older},
                    {"type", cib::name_of(option.kind)},
                    {"values", Strings(words.begin(), words.end())},
                    {"default", option.fallback},
                    {"help", option.text},
                    {"deprecated", option.reader == cib::ReadBy::nobody}});
  }
  return rows;
}

Json policy_page(const cib_edit::Snapshot& at) {
  const auto section = [&](const char* name) { return cib_edit::section(at.cib, name); };
  const cib::Settings settings(at.cib);
  Json constraints = Json::array();
  for (const pugi::xml_node constraint : section("constraints").children()) {
    if (constraint.type() == pugi::node_element) {
      constraints.push_back(constraint_row(constraint, at.now));
    }
  }
  Json levels = Json::array();
  for (const pugi::xml_node level : section("fencing-topology").children("fencing-level")) {
    levels.push_back(level_row(level));
  }
  return {{"constraints", std::move(constraints)},
          {"levels", levels},
          {"settings",
           {{"cluster", settings_of(settings, section("crm_config"), "cluster_property_set")},
            {"resource", settings_of(settings, section("rsc_defaults"), "meta_attributes")},
            {"operation", settings_of(settings, section("op_defaults"), "meta_attributes")}}},
          {"options",
           {{"cluster", option_rows(cib::OptionOwner::cluster)},
            {"resource", option_rows(cib::OptionOwner::resource)},
            {"operation", option_rows(cib::OptionOwner::operation)}}}};
}

}  // namespace mainstay::report

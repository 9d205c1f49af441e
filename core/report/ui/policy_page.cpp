// SPDX-License-Identifier: Apache-2.0
// Constraints, fencing levels and settings in the web UI.
#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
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

Json settings_of(const pugi::xml_node& owner, const char* set_tag) {
  Options values;
  bool is_complete = !owner.attribute("template");
  for (const pugi::xml_node set : owner.children(set_tag)) {
    if (set.child("rule") || set.attribute("id-ref")) {
      is_complete = false;
      continue;
    }
    for (const pugi::xml_node pair : set.children("nvpair")) {
      const std::string name = pair.attribute("name").value();
      const std::string value = pair.attribute("value").value();
      const bool is_new =
          !name.empty() &&
          values.emplace(name, holds_secret(name, value) ? kHiddenSecret : value).second;
      is_complete = is_complete && is_new;
    }
  }
  return {{"values", values}, {"complete", is_complete}};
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
           {{"cluster", settings_of(section("crm_config"), "cluster_property_set")},
            {"resource", settings_of(section("rsc_defaults"), "meta_attributes")},
            {"operation", settings_of(section("op_defaults"), "meta_attributes")}}},
          {"options",
           {{"cluster", option_rows(cib::OptionOwner::cluster)},
            {"resource", option_rows(cib::OptionOwner::resource)},
            {"operation", option_rows(cib::OptionOwner::operation)}}}};
}

}  // namespace mainstay::report

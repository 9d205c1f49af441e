// SPDX-License-Identifier: Apache-2.0
#include "core/cib/previous_settings.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/options.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib::previous {
namespace {

/// From the first set without a rule.
std::string property(const Document& document, std::string_view name) {
  const Option& option = *find_option(OptionOwner::cluster, name);
  const std::string fallback(option.fallback);
  const pugi::xml_node config =
      TreeAccess::outline_of(document).configuration().child("crm_config");
  for (const std::string_view each : {option.name, option.older}) {
    for (const pugi::xml_node set : config.children("cluster_property_set")) {
      const pugi::xml_node pair =
          set.find_child_by_attribute("nvpair", "name", std::string(each).c_str());
      if (pair && !set.child("rule")) {
        return pair.attribute("value").as_string(fallback.c_str());
      }
    }
  }
  return std::string(option.fallback);
}

bool is_unmanaged(const pugi::xml_node& configuration, const pugi::xml_node& primitive) {
  const auto own = [](const pugi::xml_node& owner, const char* name) -> std::optional<bool> {
    for (const pugi::xml_node& set : owner.children("meta_attributes")) {
      if (const pugi::xml_node pair = child_with(set, "nvpair", "name", name)) {
        return parse_boolean(value_of(pair, "value"));
      }
    }
    return std::nullopt;
  };
  const auto inherited = [&](const char* name) {
    for (pugi::xml_node owner = primitive; owner.parent() != configuration;
         owner = owner.parent()) {
      if (const std::optional<bool> value = own(owner, name)) {
        return value;
      }
    }
    return own(configuration.child("rsc_defaults"), name);
  };
  return !inherited("is-managed").value_or(true) || inherited("maintenance").value_or(false);
}

}  // namespace

model::ClusterSettings properties(const Document& document) {
  model::ClusterSettings settings;
  settings.start_failure_is_fatal = property(document, "start-failure-is-fatal") != "false";
  settings.maintenance_mode = is_true(property(document, "maintenance-mode"));
  settings.fencing_enabled = is_true(property(document, "fencing-enabled"));
  settings.startup_fencing = is_true(property(document, "startup-fencing"));
  settings.stop_removed_resources =
      parse_boolean(property(document, "stop-removed-resources")).value_or(true);
  return settings;
}

bool has_maintenance_attribute(const Document& document, const std::string& node) {
  const pugi::xml_node nodes = TreeAccess::outline_of(document).configuration().child("nodes");
  return std::ranges::any_of(
      nodes.find_child_by_attribute("node", "uname", node.c_str()).children("instance_attributes"),
      [](const pugi::xml_node& set) {
        return is_true(value_of(child_with(set, "nvpair", "name", "maintenance"), "value"));
      });
}

std::set<std::string> unmanaged_resources(const Document& document) {
  std::set<std::string> unmanaged;
  const pugi::xml_node configuration = document.root().child("configuration");
  configuration.child("resources").find_node([&](const pugi::xml_node& each) {
    if (each.name() == std::string_view("primitive") && is_unmanaged(configuration, each)) {
      unmanaged.emplace(value_of(each, "id"));
    }
    return false;
  });
  return unmanaged;
}

bool is_managed_remote(const pugi::xml_node& resource) {
  const auto in_last_set = [&](const char* name) {
    std::optional<bool> value;
    for (const pugi::xml_node& set : resource.children("meta_attributes")) {
      if (const pugi::xml_node pair = child_with(set, "nvpair", "name", name)) {
        value = parse_boolean(value_of(pair, "value"));
      }
    }
    return value;
  };
  return in_last_set("is-managed").value_or(true) && !in_last_set("maintenance").value_or(false);
}

}  // namespace mainstay::cib::previous

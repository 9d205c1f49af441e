// SPDX-License-Identifier: Apache-2.0
// Scores, times and words: tables of what each attribute and option may be.

#include <algorithm>
#include <array>
#include <optional>

#include "core/base/format.h"
#include "core/cib/complaints.h"
#include "core/cib/options.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

struct AttributeRule {
  std::string_view element;
  const char* attribute;
  ValueKind kind;
};

constexpr std::array kAttributes = {
    AttributeRule{"rsc_location", "score", ValueKind::score},
    AttributeRule{"rsc_colocation", "score", ValueKind::score},
    AttributeRule{"rsc_order", "score", ValueKind::score},
    AttributeRule{"rule", "score", ValueKind::score},
    AttributeRule{"meta_attributes", "score", ValueKind::score},
    AttributeRule{"instance_attributes", "score", ValueKind::score},
    AttributeRule{"rsc_order", "kind", ValueKind::order_kind},
    AttributeRule{"rsc_order", "first-action", ValueKind::order_action},
    AttributeRule{"rsc_order", "then-action", ValueKind::order_action},
    AttributeRule{"op", "interval", ValueKind::time},
    AttributeRule{"op", "timeout", ValueKind::time},
    AttributeRule{"op", "start-delay", ValueKind::time},
    AttributeRule{"op", "on-fail", ValueKind::on_fail},
    AttributeRule{"op", "role", ValueKind::role},
    AttributeRule{"op", "enabled", ValueKind::boolean},
};

struct EnforcedOption {
  OptionOwner owner;
  std::string_view name;
};

// Every copy of the CIB refuses what breaks these: all must do so alike, so another one begins with
// a new level of the cluster. Commands check the other options, too. Not priority: Pacemaker's own
// inputs hold decimal ones, read up to the point.
constexpr auto kEnforced = std::to_array<EnforcedOption>({
    {OptionOwner::resource, "resource-stickiness"},
    {OptionOwner::resource, "migration-threshold"},
    {OptionOwner::resource, "failure-timeout"},
    {OptionOwner::resource, "target-role"},
    {OptionOwner::resource, "is-managed"},
    {OptionOwner::resource, "maintenance"},
    {OptionOwner::resource, "allow-migrate"},
    {OptionOwner::cluster, "no-quorum-policy"},
    {OptionOwner::cluster, "symmetric-cluster"},
    {OptionOwner::cluster, "maintenance-mode"},
    {OptionOwner::cluster, "start-failure-is-fatal"},
    {OptionOwner::cluster, "stonith-enabled"},
    {OptionOwner::cluster, "fencing-enabled"},
    {OptionOwner::cluster, "startup-fencing"},
    {OptionOwner::cluster, "stop-all-resources"},
    {OptionOwner::cluster, "enable-startup-probes"},
    {OptionOwner::cluster, "cluster-recheck-interval"},
    {OptionOwner::cluster, "dc-deadtime"},
    {OptionOwner::cluster, "stonith-timeout"},
    {OptionOwner::cluster, "shutdown-escalation"},
});

/// Whose option an nvpair is, as far as its value is checked here.
std::optional<OptionOwner> owner_of(const pugi::xml_node& pair) {
  const std::string_view set = pair.parent().name();
  if (set == "cluster_property_set") {
    return OptionOwner::cluster;
  }
  // Meta attributes of an operation have the names of a resource's, but other meanings.
  const bool of_resource =
      set == "meta_attributes" && std::string_view(pair.parent().parent().name()) != "op";
  return of_resource ? std::optional(OptionOwner::resource) : std::nullopt;
}

/// Null: any value will do.
const Option* enforced_option(OptionOwner owner, std::string_view name) {
  const bool is_enforced = std::any_of(
      kEnforced.begin(), kEnforced.end(),
      [&](const EnforcedOption& option) { return option.owner == owner && option.name == name; });
  return is_enforced ? find_option(owner, name) : nullptr;
}

void check_pair(const pugi::xml_node& pair, Complaints& complaints) {
  const std::string_view name = value_of(pair, "name");
  if (name.empty() && !pair.attribute("id-ref")) {
    complaints.error(pair, "the name attribute is missing. Specify the option to set");
    return;
  }
  const pugi::xml_attribute value = pair.attribute("value");
  const auto owner = owner_of(pair);
  const Option* const option = value && owner ? enforced_option(*owner, name) : nullptr;
  if (option != nullptr && !fits(option->kind, value.value())) {
    complaints.error(pair,
                     formatted("{}='{}' {}", name, value.value(), complaint_about(option->kind)));
  }
}

}  // namespace

void check_values(const pugi::xml_node& element, Complaints& complaints) {
  const std::string_view name = element.name();
  if (name == "nvpair") {
    check_pair(element, complaints);
    return;
  }
  for (const AttributeRule& rule : kAttributes) {
    if (rule.element != name) {
      continue;
    }
    const pugi::xml_attribute value = element.attribute(rule.attribute);
    if (value && !fits(rule.kind, value.value())) {
      complaints.error(element, formatted("{}='{}' {}", rule.attribute, value.value(),
                                          complaint_about(rule.kind)));
    }
  }
}

}  // namespace mainstay::cib

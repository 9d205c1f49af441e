// SPDX-License-Identifier: Apache-2.0
// The names and places that schemas below 3.0 (Pacemaker 1) had for the settings that the scheduler
// reads. The result equals Pacemaker's upgrade to schema 3.0.
#include "core/cib/older_names.h"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>

#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

/// The element whose meta attributes now have it.
enum class NewOwner {
  here,       ///< where it stands
  resource,   ///< the resource's, or the defaults of all
  operation,  ///< the operation's, or the defaults of all
};

struct Rewrite {
  std::string_view name;   ///< "_" counts as "-"
  std::string_view value;  ///< this one only; with a colon at its end, what begins so; empty: all
  std::string_view new_name;   ///< empty: it is dropped
  std::string_view new_value;  ///< empty: the old one, without what it had to begin with
  NewOwner place = NewOwner::here;
};

constexpr std::array kClusterOptions = {
    Rewrite{"no-quorum-policy", "", "no-quorum-policy", ""},
    Rewrite{"startup-fencing", "", "startup-fencing", ""},
    Rewrite{"stonith-action", "", "stonith-action", ""},
    Rewrite{"stonith-enabled", "", "stonith-enabled", ""},
    Rewrite{"stop-orphan-actions", "", "stop-orphan-actions", ""},
    Rewrite{"stop-orphan-resources", "", "stop-orphan-resources", ""},
    Rewrite{"symmetric-cluster", "", "symmetric-cluster", ""},
    Rewrite{"default-action-timeout", "", "timeout", "", NewOwner::operation},
    Rewrite{"default-resource-stickiness", "", "resource-stickiness", "", NewOwner::resource},
    Rewrite{"is-managed-default", "", "is-managed", "", NewOwner::resource},
    Rewrite{"default-resource-failure-stickiness", "-INFINITY", "migration-threshold", "1",
            NewOwner::resource},
};

constexpr std::array kResourceParameters = {
    Rewrite{"pcmk-arg-map", "port:", "pcmk_host_argument", ""},
    Rewrite{"pcmk-arg-map", "", "", ""},
    Rewrite{"pcmk-list-cmd", "", "pcmk_list_action", ""},
    Rewrite{"pcmk-monitor-cmd", "", "pcmk_monitor_action", ""},
    Rewrite{"pcmk-off-cmd", "", "pcmk_off_action", ""},
    Rewrite{"pcmk-on-cmd", "", "pcmk_on_action", ""},
    Rewrite{"pcmk-reboot-cmd", "", "pcmk_reboot_action", ""},
    Rewrite{"pcmk-status-cmd", "", "pcmk_status_action", ""},
};

constexpr std::array kResourceOptions = {
    Rewrite{"isolation", "", "target-role", "Stopped"},
    Rewrite{"isolation-host", "", "target-role", "Stopped"},
    Rewrite{"isolation-instance", "", "target-role", "Stopped"},
    Rewrite{"isolation-wrapper", "", "target-role", "Stopped"},
    Rewrite{"resource-failure-stickiness", "-INFINITY", "migration-threshold", "1"},
};

constexpr std::array kOperationOptions = {
    Rewrite{"requires", "", "requires", "", NewOwner::resource},
};

constexpr std::array kOperationParameters = {
    Rewrite{"requires", "", "requires", "", NewOwner::resource},
    Rewrite{"interval-origin", "", "interval-origin", "", NewOwner::operation},
    Rewrite{"start-delay", "", "start-delay", "", NewOwner::operation},
    Rewrite{"enabled", "", "enabled", "", NewOwner::operation},
    Rewrite{"on-fail", "", "on-fail", "", NewOwner::operation},
    Rewrite{"record-pending", "", "record-pending", "", NewOwner::operation},
    Rewrite{"role", "", "role", "", NewOwner::operation},
    Rewrite{"timeout", "", "timeout", "", NewOwner::operation},
};

/// The new owners of a moved setting. It is dropped if the owner is empty.
struct Owners {
  pugi::xml_node resource{};
  pugi::xml_node operation{};
};

bool is_named(std::string_view name, std::string_view wanted) {
  return std::equal(name.begin(), name.end(), wanted.begin(), wanted.end(),
                    [](char a, char b) { return (a == '_' ? '-' : a) == b; });
}

bool concerns(const Rewrite& rewrite, std::string_view name, std::string_view value) {
  const bool fits = rewrite.value.ends_with(':')
                        ? value.starts_with(rewrite.value) && !value.contains(',')
                        : rewrite.value.empty() || value == rewrite.value;
  return fits && is_named(name, rewrite.name);
}

/// Adds it as a default to an owner's meta attributes, under the rule that it had.
void move_to(pugi::xml_node owner, pugi::xml_node pair) {
  if (owner) {
    pugi::xml_node block = owner.prepend_child("meta_attributes");
    block.append_attribute("score") = "-INFINITY";
    if (const pugi::xml_node rule = pair.parent().child("rule")) {
      block.append_copy(rule);
    }
    block.append_copy(pair);
  }
  pair.parent().remove_child(pair);
}

void apply_rewrite(const Rewrite& rewrite, pugi::xml_node pair, const Owners& owners) {
  if (rewrite.new_name.empty()) {
    pair.parent().remove_child(pair);
    return;
  }
  std::string value(rewrite.new_value);
  if (value.empty()) {
    value = value_of(pair, "value").substr(rewrite.value.ends_with(':') ? rewrite.value.size() : 0);
  }
  pair.attribute("name") = std::string(rewrite.new_name).c_str();
  pair.attribute("value") = value.c_str();
  if (rewrite.place != NewOwner::here) {
    move_to(rewrite.place == NewOwner::resource ? owners.resource : owners.operation, pair);
  }
}

void rewrite_blocks(pugi::xml_node parent, const char* tag, std::span<const Rewrite> table,
                    const Owners& owners) {
  for (const pugi::xml_node block : parent.children(tag)) {
    for (pugi::xml_node pair = block.child("nvpair"); pair;) {
      const pugi::xml_node next = pair.next_sibling("nvpair");
      const std::string_view name = value_of(pair, "name");
      const std::string_view value = value_of(pair, "value");
      const auto found = std::find_if(table.begin(), table.end(), [&](const Rewrite& rewrite) {
        return concerns(rewrite, name, value);
      });
      if (found != table.end()) {
        apply_rewrite(*found, pair, owners);
      }
      pair = next;
    }
  }
}

/// The `requires` of an operation that starts the resource moves to the resource.
void rewrite_operation(pugi::xml_node resource, pugi::xml_node op) {
  const bool starts = value_of(op, "name") == "start" || value_of(op, "name") == "promote";
  const Owners owners{starts ? resource : pugi::xml_node(), op};
  rewrite_blocks(op, "meta_attributes", kOperationOptions, owners);
  rewrite_blocks(op, "instance_attributes", kOperationParameters, owners);
  if (const std::string need = op.attribute("requires").value(); !need.empty()) {
    pugi::xml_node block = op.append_child("meta_attributes");
    pugi::xml_node pair = block.append_child("nvpair");
    pair.append_attribute("name") = "requires";
    pair.append_attribute("value") = need.c_str();
    move_to(owners.resource, pair);
    op.remove_attribute("requires");
  }
}

void rewrite_resources(pugi::xml_node holder) {
  for (const pugi::xml_node xml : holder.children()) {
    const std::string_view tag = xml.name();
    if (tag == "primitive" || tag == "template") {
      rewrite_blocks(xml, "instance_attributes", kResourceParameters, {});
      rewrite_blocks(xml, "meta_attributes", kResourceOptions, {});
      for (const pugi::xml_node op : xml.child("operations").children("op")) {
        rewrite_operation(xml, op);
      }
    } else if (tag == "group" || tag == "clone" || tag == "master" || tag == "bundle") {
      rewrite_resources(xml);
    }
  }
}

}  // namespace

bool has_older_names(pugi::xml_node cib) {
  constexpr int kFirstOfNow = 3;
  const std::string_view schema = value_of(cib, "validate-with");
  const auto dash = schema.rfind('-');
  return dash != std::string_view::npos &&
         parse_int(schema.substr(dash + 1), kFirstOfNow) < kFirstOfNow;
}

void translate_older_names(pugi::xml_node configuration) {
  const Owners defaults{child_or_new(configuration, "rsc_defaults"),
                        child_or_new(configuration, "op_defaults")};
  rewrite_blocks(configuration.child("crm_config"), "cluster_property_set", kClusterOptions,
                 defaults);
  rewrite_resources(configuration.child("resources"));
}

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/run_time_state.h"

#include <algorithm>
#include <set>

#include <pugixml.hpp>

#include "core/cib/options.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/initial_cib.h"
#include "core/cib_edit/procedure_marks.h"

namespace mainstay::config_yaml {
namespace {

bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> prefixes) {
  return std::ranges::any_of(prefixes,
                             [text](std::string_view each) { return text.starts_with(each); });
}

bool is_run_time_node_attribute(std::string_view name) {
  return cib::is_one_of(name, {"standby", "maintenance", "terminate"}) ||
         name.ends_with("-data-status") ||
         starts_with_any(name, {"mainstay-", "master-", "#health", "rmq-node-attr-", "db2hadr",
                                "hana_", "lpa_"});
}

Ownership ownership_of_property(const Element& set, const std::string& name) {
  if (is_run_time_property(name)) {
    return Ownership::run_time;
  }
  if (cib::find_option(cib::OptionOwner::cluster, name) != nullptr) {
    return Ownership::file;
  }
  return set.id() == kMainPropertySet ? Ownership::shared : Ownership::run_time;
}

Ownership ownership_of_pair(const Element& owner, const Element& set, const std::string& name) {
  if (owner.is("node")) {
    return is_run_time_node_attribute(name) ? Ownership::run_time : Ownership::shared;
  }
  if (owner.is("crm_config")) {
    return ownership_of_property(set, name);
  }
  if (set.is("utilization") && owner.get("type") == "VirtualDomain") {
    return Ownership::shared;
  }
  return set.is("meta_attributes") && cib::is_one_of(name, {"target-role", "is-managed",
                                                            "maintenance", cib_edit::kPauseMark})
             ? Ownership::run_time
             : Ownership::file;
}

void mark_set(const Element& owner, Element& set) {
  // `resource unmanage --monitor` disables the monitors.
  const Element* const managed = find_pair(owner, "meta_attributes", "is-managed");
  const bool is_unmanaged =
      managed != nullptr && !cib::parse_boolean(managed->get("value")).value_or(true);
  set.ownership = set.is_referenced ? Ownership::file : Ownership::none;
  for (Element& child : set.children) {
    if (child.is("nvpair")) {
      child.ownership = std::min(ownership_of_pair(owner, set, child.get("name")),
                                 child.is_referenced ? Ownership::shared : Ownership::none);
    } else if (child.is("op") && is_unmanaged) {
      child.run_time_attribute = "enabled";
    }
    set.ownership = std::min(set.ownership, child.ownership);
  }
  if (set.id() == cib_edit::kInitialDefaultsId) {
    set.ownership = Ownership::run_time;
  }
}

void mark_ownership(Element& element) {
  if (element.is("node")) {
    element.ownership = Ownership::shared;
    element.run_time_attribute = "type";
  } else if (element.is("rsc_location") &&
             starts_with_any(element.id(), {"cli-ban-", "cli-prefer-", "cli-standby-",
                                            "pcs-relocate-", "drbd-fence-by-", "mainstay-"})) {
    element.ownership = Ownership::run_time;
  }
  for (Element& child : element.children) {
    if (child.is_plain_set()) {
      mark_set(element, child);
    }
  }
}

std::set<std::string> referenced_ids(const Element& root) {
  std::set<std::string> ids;
  for_each_element(root, [&ids](const Element& element) {
    ids.insert(element.is("obj_ref") ? element.id() : element.get("id-ref"));
    if (element.is("acl_permission")) {
      ids.insert(element.get("reference"));
      std::string xpath = element.get("xpath");
      std::ranges::replace(xpath, '"', '\'');
      for (std::string_view rest = xpath; !rest.empty();) {
        ids.emplace(take_until(rest, '\''));
      }
    }
  });
  ids.erase("");
  return ids;
}

void mark_orders_of_sets(Element& root) {
  std::set<std::string> sets;
  for_each_element(root, [&sets](const Element& each) {
    if (each.is("tag") || each.is("template")) {
      sets.insert(each.id());
    }
  });
  for_each_element(root, [&sets](Element& each) {
    each.orders_sets = each.is("rsc_order") &&
                       (sets.contains(each.get("first")) || sets.contains(each.get("then")));
  });
}

bool is_cluster_state_property(std::string_view name) {
  return cib::is_one_of(
      name, {"maintenance-mode", "stop-all-resources", "cluster-name", "cluster-infrastructure",
             "dc-version", "have-watchdog", "last-lrm-refresh"});
}

}  // namespace

Element configuration_of(const cib::Document& cib) {
  Element root = from_xml(cib.root().child("configuration"));
  const std::set<std::string> referenced = referenced_ids(root);
  for_each_element(root,
                   [&](Element& each) { each.is_referenced = referenced.contains(each.id()); });
  for_each_element(root, mark_ownership);
  mark_orders_of_sets(root);
  return root;
}

bool is_reserved_set(const Element& set) {
  return set.ownership >= Ownership::run_time &&
         (set.has("score") || set.id() == cib_edit::kInitialDefaultsId ||
          (set.is("cluster_property_set") && set.id() != kMainPropertySet &&
           std::ranges::none_of(set.children, [](const Element& pair) {
             return is_cluster_state_property(pair.get("name"));
           })));
}

bool is_run_time_property(std::string_view name) {
  return is_cluster_state_property(name) || name.ends_with("_REPL_INFO") ||
         name.starts_with("hana_");
}

}  // namespace mainstay::config_yaml

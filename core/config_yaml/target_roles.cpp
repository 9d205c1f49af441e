// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/target_roles.h"

#include <algorithm>

#include "core/config_yaml/edits.h"
#include "core/config_yaml/ids.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

/// Returns the previous role.
std::string exchange_target_role(Element& primitive, const std::string& role) {
  // A set that other resources refer to would stop them too.
  const auto is_own = [](const Element& set) {
    return set.is("meta_attributes") && set.is_plain_set() && !set.is_referenced;
  };
  for (auto set = primitive.children.begin(); set != primitive.children.end(); ++set) {
    const auto pair = std::ranges::find_if(
        set->children, [](const Element& each) { return each.get("name") == "target-role"; });
    if (!set->is("meta_attributes") || !set->is_plain_set() || pair == set->children.end()) {
      continue;
    }
    std::string previous = pair->get("value");
    if (!role.empty()) {
      pair->set("value", role);
    } else if (set->children.size() == 1 && is_own(*set)) {
      primitive.children.erase(set);
    } else {
      set->children.erase(pair);
    }
    return previous;
  }
  if (!role.empty()) {
    const auto own = std::ranges::find_if(primitive.children, is_own);
    Element& set = own == primitive.children.end() ? primitive.append("meta_attributes") : *own;
    set.append("nvpair", {{"name", "target-role"}, {"value", role}});
  }
  return {};
}

}  // namespace

RoleChange set_target_roles(const cib::Document& cib, const Options& roles, bool may_be_partial) {
  const Element current = configuration_of(cib);
  Element target = current;
  RoleChange change;
  for_each_element(target, [&](Element& element) {
    if (element.is("primitive") && roles.contains(element.id())) {
      change.previous[element.id()] = exchange_target_role(element, roles.at(element.id()));
    }
  });
  generate_ids(target, current);
  change.edits = edits_between(current, target, may_be_partial);
  return change;
}

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/target_roles.h"

#include <algorithm>
#include <functional>

#include "core/config_yaml/edits.h"
#include "core/config_yaml/ids.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

using cib_edit::PauseState;

bool is_meta_set(const Element& set) {
  return set.is("meta_attributes") && set.is_plain_set();
}

std::string meta_value(const Element& primitive, std::string_view name) {
  const Element* const pair = find_pair(primitive, "meta_attributes", name);
  return pair == nullptr ? "" : pair->get("value");
}

/// An empty value removes the attribute.
void set_meta_value(Element& primitive, const std::string& name, const std::string& value) {
  // A set that other resources refer to would stop them too.
  const auto is_own = [](const Element& set) { return is_meta_set(set) && !set.is_referenced; };
  for (auto set = primitive.children.begin(); set != primitive.children.end(); ++set) {
    const auto pair = std::ranges::find_if(
        set->children, [&](const Element& each) { return each.get("name") == name; });
    if (!is_meta_set(*set) || pair == set->children.end()) {
      continue;
    }
    if (!value.empty()) {
      pair->set("value", value);
    } else if (set->children.size() == 1 && is_own(*set)) {
      primitive.children.erase(set);
    } else {
      set->children.erase(pair);
    }
    return;
  }
  if (!value.empty()) {
    const auto own = std::ranges::find_if(primitive.children, is_own);
    Element& set = own == primitive.children.end() ? primitive.append("meta_attributes") : *own;
    set.append("nvpair", {{"name", name}, {"value", value}});
  }
}

using NextState = std::function<PauseState(const PauseState& now, const PauseState& given)>;

RoleChange change_primitives(const cib::Document& cib, const PauseStates& given,
                             bool may_be_partial, const NextState& next) {
  const Element current = configuration_of(cib);
  Element target = current;
  RoleChange change;
  for_each_element(target, [&](Element& element) {
    if (element.is("primitive") && given.contains(element.id())) {
      const PauseState now{meta_value(element, "target-role"),
                           meta_value(element, cib_edit::kPauseMark)};
      change.previous[element.id()] = now;
      for (const auto& [name, value] : next(now, given.at(element.id())).values()) {
        set_meta_value(element, name, value);
      }
    }
  });
  generate_ids(target, current);
  change.edits = edits_between(current, target, may_be_partial);
  return change;
}

}  // namespace

RoleChange pause_primitives(const cib::Document& cib, const Strings& ids, const char* procedure,
                            bool may_be_partial) {
  PauseStates wanted;
  for (const std::string& id : ids) {
    wanted[id] = {};
  }
  return change_primitives(cib, wanted, may_be_partial,
                           [procedure](const PauseState& now, const PauseState& /*none*/) {
                             return cib_edit::paused(now, procedure);
                           });
}

cib::Change resume_primitives(const cib::Document& cib, const PauseStates& previous,
                              bool may_be_partial) {
  return change_primitives(cib, previous, may_be_partial, cib_edit::resumed).edits;
}

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/assignments.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/settings.h"
#include "core/cib_edit/initial_cib.h"
#include "core/cib_edit/overrides.h"

namespace mainstay::cib_edit {
namespace {

bool always_applies(const pugi::xml_node& set) {
  return !set.child("rule") && !set.attribute("id-ref");
}

bool has_value(const pugi::xml_node& set, const std::string& name) {
  return !set.find_child_by_attribute("nvpair", "name", name.c_str()).empty();
}

bool is_shared_set(const pugi::xml_node& set) {
  const std::string id = id_of(set);
  return !set.root()
              .first_child()
              .child("configuration")
              .find_node([&](const pugi::xml_node& each) {
                return id == each.attribute("id-ref").value();
              })
              .empty();
}

/// The initial defaults of a new cluster have the lowest score, so they never receive a value.
pugi::xml_node main_set(const pugi::xml_node& owner, const char* set_tag,
                        const std::string& set_id) {
  pugi::xml_node first;
  for (const pugi::xml_node set : owner.children(set_tag)) {
    if (!always_applies(set) || id_of(set) == kInitialDefaultsId) {
      continue;
    }
    if (owner.name() == std::string_view("crm_config") && id_of(set) == set_id) {
      return set;  // It precedes all others.
    }
    first = first ? first : set;
  }
  return first;
}

/// The values, each also under its other name unless that is given too.
Options with_other_names(const pugi::xml_node& owner, const char* set_tag, const Options& values) {
  Options all = values;
  for (const auto& [name, value] : values) {
    if (const std::string other = other_name(owner.name(), set_tag, name); !other.empty()) {
      all.emplace(other, value);
    }
  }
  return all;
}

}  // namespace

void write_values(cib::Change& change, FreshIds& ids, const pugi::xml_node& owner,
                  const char* set_tag, const std::string& set_id, const Options& values,
                  NewSet place) {
  const pugi::xml_node target = main_set(owner, set_tag, set_id);
  if (!target) {
    // Of sets with equal scores, the last one counts.
    add_nvpair_set(change, ids, owner, set_tag, set_id, values,
                   owner.child(set_tag) ? NewSet::last : place);
  }
  const Options all = with_other_names(owner, set_tag, values);
  for (const pugi::xml_node set : owner.children(set_tag)) {
    Options its = set == target ? values : Options();
    for (const auto& [name, value] : all) {
      if (has_value(set, name)) {
        its[name] = id_of(set) == kInitialDefaultsId ? "" : value;
      }
    }
    if (set == target || (!its.empty() && always_applies(set) && !is_shared_set(set))) {
      change_nvpairs(change, ids, set, its);
    }
  }
}

void require_values(CibChange& change, const pugi::xml_node& owner, const char* set_tag,
                    const Options& values) {
  const std::string_view element = owner.name();
  const std::string id = element == "node" ? owner.attribute("uname").value() : id_of(owner);
  for (const auto& [name, value] : values) {
    // `old= new=VALUE` only renames an option.
    const auto other = values.find(other_name(element, set_tag, name));
    if (!value.empty() || other == values.end() || other->second.empty()) {
      change.assigned.push_back({std::string(element), id, set_tag, name, value});
    }
  }
}

void assign_values(CibChange& change, FreshIds& ids, const pugi::xml_node& owner,
                   const char* set_tag, const std::string& set_id, const Options& values) {
  write_values(change.edits, ids, owner, set_tag, set_id, values);
  require_values(change, owner, set_tag, values);
}

Result<CibChange> with_overrides_accepted(Result<CibChange> change, bool force) {
  if (change) {
    for (AssignedValue& each : change->assigned) {
      each.is_forced = force && each.element != "primitive";
    }
  }
  return change;
}

std::string writable_value(const cib::Document& cib, const pugi::xml_node& owner,
                           const char* set_tag, const std::string& name) {
  const cib::Settings settings(cib);
  const std::string origin = cib::value_in(settings.origins().values_of(owner, set_tag), name);
  const pugi::xml_node set = owner.find_child_by_attribute(set_tag, "id", origin.c_str());
  return set && always_applies(set) ? cib::value_in(settings.values_of(owner, set_tag), name) : "";
}

bool has_writable_value(const pugi::xml_node& owner, const char* set_tag, const std::string& name) {
  const Options names = with_other_names(owner, set_tag, {{name, ""}});
  return std::ranges::any_of(owner.children(set_tag), [&](const pugi::xml_node& set) {
    return always_applies(set) &&
           std::ranges::any_of(names, [&](const auto& each) { return has_value(set, each.first); });
  });
}

}  // namespace mainstay::cib_edit

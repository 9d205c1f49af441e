// SPDX-License-Identifier: Apache-2.0
// Constraints are read as they stand in the CIB. One on a tag or template concerns each of its
// resources.
#include <algorithm>

#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {

using model::Role;

void read_tags(Reading& reading) {
  for (const pugi::xml_node tag : reading.configuration.child("tags").children("tag")) {
    auto& members = reading.state.tags[attr(tag, "id")];
    for (const pugi::xml_node ref : tag.children("obj_ref")) {
      members.push_back(attr(ref, "id"));
    }
  }
}

int constrained_resource(const Reading& reading, const std::string& name) {
  if (const int index = reading.resource_by_id.find(name); index >= 0) {
    return index;
  }
  const auto& resources = reading.state.resources;
  const auto recorded = std::find_if(resources.begin(), resources.end(), [&](const auto& each) {
    return each.history_id == name && !each.removed;
  });
  return recorded == resources.end()
             ? -1
             : top_below_bundle(reading.state, static_cast<int>(recorded - resources.begin()));
}

std::vector<int> constrained_resources(const Reading& reading, const std::string& name) {
  const int direct = constrained_resource(reading, name);
  if (direct >= 0) {
    return {direct};
  }
  std::vector<int> result;
  const auto tag = reading.state.tags.find(name);
  if (tag != reading.state.tags.end()) {
    for (const std::string& member : tag->second) {
      result.push_back(constrained_resource(reading, member));
    }
    return result;
  }
  for (const auto& xml : reading.configuration.child("resources").select_nodes(".//primitive")) {
    if (attr(xml.node(), "template") == name) {
      result.push_back(constrained_resource(reading, attr(xml.node(), "id")));
    }
  }
  return result;
}

bool names_nothing(const std::vector<int>& resources) {
  return std::any_of(resources.begin(), resources.end(), [](int each) { return each < 0; });
}

std::vector<ConstrainedSet> constrained_sets(Reading& reading, pugi::xml_node constraint) {
  std::vector<ConstrainedSet> sets;
  bool all_are_resources = true;
  for (const pugi::xml_node raw : constraint.children("resource_set")) {
    sets.push_back({reading.ids.resolve(raw), {}});
    for (const pugi::xml_node ref : sets.back().xml.children("resource_ref")) {
      const std::vector<int> found = constrained_resources(reading, attr(ref, "id"));
      all_are_resources &= !found.empty() && !names_nothing(found);
    }
  }
  for (ConstrainedSet& set : sets) {
    for (const pugi::xml_node ref : set.xml.children("resource_ref")) {
      // Where one name is no resource's, those of tags and templates mean nothing either.
      const std::string name = attr(ref, "id");
      const auto found = all_are_resources ? constrained_resources(reading, name)
                                           : std::vector<int>{constrained_resource(reading, name)};
      set.resources.insert(set.resources.end(), found.begin(), found.end());
    }
  }
  return sets;
}

std::vector<ConstrainedSet> valid_sets(Reading& reading, pugi::xml_node constraint) {
  std::vector<ConstrainedSet> sets = constrained_sets(reading, constraint);
  if (constraint.attribute("rsc")) {
    sets.push_back({{}, constrained_resources(reading, attr(constraint, "rsc"))});
  }
  for (auto set = sets.begin(); set != sets.end(); ++set) {
    const auto nothing = std::find(set->resources.begin(), set->resources.end(), -1);
    if (nothing != set->resources.end()) {
      set->resources.erase(nothing, set->resources.end());
      sets.erase(set + 1, sets.end());
      break;
    }
  }
  return sets;
}

Role constraint_role(const std::string& text) {
  const Role role = model::parse_role(text);
  return role == Role::started ? Role::unknown : role;
}

namespace {

/// Whoever wrote the constraint meant more than is done.
void note_ignored_names(Reading& reading, pugi::xml_node constraint) {
  const auto note = [&](const std::string& name) {
    const std::vector<int> found = constrained_resources(reading, name);
    if (found.empty() || names_nothing(found)) {
      reading.state.problems.push_back("Ignoring constraint '" + attr(constraint, "id") +
                                       "', or a part of it: '" + name +
                                       "' is not a resource, or is inside a clone or bundle. In "
                                       "that case, use the ID of the clone or bundle");
    }
  };
  for (const char* end : {"rsc", "with-rsc", "first", "then"}) {
    if (constraint.attribute(end)) {
      note(attr(constraint, end));
    }
  }
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    for (const pugi::xml_node ref : set.children("resource_ref")) {
      note(attr(ref, "id"));
    }
  }
}

/// Only locations still have a lifetime.
bool is_alive(Reading& reading, pugi::xml_node location) {
  const auto rules = location.child("lifetime").children("rule");
  const RuleContext context = reading.rule_context();
  return rules.empty() || std::any_of(rules.begin(), rules.end(), [&](pugi::xml_node rule) {
           return rule_holds(rule, context);
         });
}

}  // namespace

void read_constraints(Reading& reading) {
  for (const pugi::xml_node xml : reading.configuration.child("constraints").children()) {
    const std::string tag = xml.name();
    if (tag == "rsc_location" && !is_alive(reading, xml)) {
      continue;
    }
    note_ignored_names(reading, xml);
    if (tag == "rsc_location") {
      read_location(reading, xml);
    } else if (tag == "rsc_colocation") {
      read_colocation(reading, xml);
    } else if (tag == "rsc_order") {
      read_order(reading, xml);
    } else if (tag == "rsc_ticket") {
      read_ticket_constraint(reading, xml);
    }
  }
  order_after_booth(reading.state);
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/configuration.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "tests/simulation/generator/initial_cib.h"

namespace mainstay::simulation {
namespace {

std::string value_in(pugi::xml_node element, const char* name, const char* fallback = "") {
  return element.attribute(name).as_string(fallback);
}

Names with_pairs(Names pairs, pugi::xml_node owner, const char* set_name) {
  for (const pugi::xml_node set : owner.children(set_name)) {
    for (const pugi::xml_node pair : set.children("nvpair")) {
      pairs.insert(value_in(pair, "name") + "=" + value_in(pair, "value"));
    }
  }
  return pairs;
}

std::string inverse_of(const std::string& action) {
  static const Options inverses = {
      {"start", "stop"}, {"stop", "start"}, {"promote", "demote"}, {"demote", "promote"}};
  return inverses.at(action);
}

void add_with_inverse(Configuration& configuration, const Ordering& ordering) {
  configuration.orderings.push_back(ordering);
  configuration.orderings.push_back({inverse_of(ordering.then_action), ordering.then,
                                     inverse_of(ordering.first_action), ordering.first,
                                     ordering.kind, ordering.is_local});
}

void link_members(Configuration& configuration, const Args& members, const Primitive& group) {
  for (std::size_t later = 1; later < members.size(); ++later) {
    configuration.colocations.push_back({members[later], "", members[later - 1], ""});
    for (std::size_t earlier = 0; earlier < later && !group.has("ordered=false"); ++earlier) {
      add_with_inverse(configuration, {"start", members[earlier], "start", members[later],
                                       Ordering::Kind::mandatory, group.is_cloned});
    }
  }
}

/// Returns the primitives in the element. `resource` has the properties of its parents.
Args read_resource(Configuration& configuration, pugi::xml_node element, Primitive resource) {
  const std::string_view tag = element.name();
  const std::string id = value_in(element, "id");
  resource.meta = with_pairs(std::move(resource.meta), element, "meta_attributes");
  if (tag == "primitive") {
    resource.is_service = value_in(element, "provider") == "test";
    resource.provides_node = resource.provides_node || value_in(element, "type") == "remote" ||
                             id == container_of(kGuestNode);
    configuration.primitives[id] = std::move(resource);
    return {id};
  }
  if (tag != "group" && tag != "clone" && tag != "bundle") {
    return {};
  }
  resource.is_cloned = resource.is_cloned || tag == "clone";
  resource.provides_node = tag == "bundle";
  Args members;
  for (const pugi::xml_node child : element.children()) {
    const Args inner = read_resource(configuration, child, resource);
    members.insert(members.end(), inner.begin(), inner.end());
  }
  if (tag == "group") {
    link_members(configuration, members, resource);
  }
  return configuration.collectives[id] = members;
}

void read_location(Configuration& configuration, pugi::xml_node element) {
  const NodeId node = node_id(value_in(element, "node"));
  const std::string score = value_in(element, "score");
  const bool is_for_promoted = value_in(element, "role") == "Promoted";
  for (const std::string& id : configuration.primitives_in(value_in(element, "rsc"))) {
    Primitive& resource = configuration.primitives.at(id);
    resource.needs_ping = resource.needs_ping || !element.child("rule").empty();
    if (score == "-INFINITY") {
      (is_for_promoted ? resource.unpromotable : resource.banned).insert(node);
    }
    if (value_in(element, "resource-discovery") == "exclusive") {
      resource.exclusive.insert(node);
    }
  }
}

/// A constraint between a group and its own member has no meaning.
bool is_reflexive(const Configuration& configuration, pugi::xml_node element) {
  const bool is_order = std::string_view(element.name()) == "rsc_order";
  const Args one = configuration.primitives_in(value_in(element, is_order ? "first" : "rsc"));
  const Args other = configuration.primitives_in(value_in(element, is_order ? "then" : "with-rsc"));
  return std::ranges::find_first_of(one, other) != one.end();
}

void read_order(Configuration& configuration, pugi::xml_node element) {
  using Kind = Ordering::Kind;
  const std::string word = value_in(element, "kind");
  const bool is_optional = word == "Optional" || value_in(element, "score") == "0";
  Ordering ordering;
  ordering.kind = word == "Serialize" ? Kind::serialize
                  : is_optional       ? Kind::optional
                                      : Kind::mandatory;
  ordering.first_action = value_in(element, "first-action", "start");
  ordering.then_action = value_in(element, "then-action", ordering.first_action.c_str());
  const bool is_symmetrical =
      ordering.kind != Kind::serialize && element.attribute("symmetrical").as_bool(true);
  for (const std::string& first : configuration.primitives_in(value_in(element, "first"))) {
    for (const std::string& then : configuration.primitives_in(value_in(element, "then"))) {
      const Primitive& one = configuration.primitives.at(ordering.first = first);
      const Primitive& other = configuration.primitives.at(ordering.then = then);
      ordering.is_local = one.is_cloned && other.is_cloned &&
                          (one.has("interleave=true") || other.has("interleave=true"));
      if (is_symmetrical) {
        add_with_inverse(configuration, ordering);
      } else {
        configuration.orderings.push_back(ordering);
      }
    }
  }
}

void read_colocation(Configuration& configuration, pugi::xml_node element) {
  const auto role = [&](const char* name) {
    return value_in(element, name) == "Started" ? "" : value_in(element, name);
  };
  for (const std::string& dependent : configuration.primitives_in(value_in(element, "rsc"))) {
    for (const std::string& primary : configuration.primitives_in(value_in(element, "with-rsc"))) {
      configuration.colocations.push_back({dependent, role("rsc-role"), primary,
                                           role("with-rsc-role"), value_in(element, "score")});
    }
  }
}

}  // namespace

std::string primitive_of(const std::string& instance) {
  return instance.substr(0, instance.find(':'));
}

bool Primitive::is_sticky() const {
  return is_cloned || std::ranges::any_of(meta, [](const std::string& each) {
           return each.starts_with("resource-stickiness=");
         });
}

std::size_t Primitive::fewest_instances() const {
  return !is_cloned ? 0 : has("clone-min=2") ? 2 : has("clone-min=1") ? 1 : 0;
}

Configuration::Configuration(const cib::Document& document) {
  const pugi::xml_node root = document.root().child("configuration");
  properties = with_pairs({}, root.child("crm_config"), "cluster_property_set");
  for (const pugi::xml_node node : root.child("nodes").children()) {
    nodes[node_id(value_in(node, "uname"))] = with_pairs({}, node, "instance_attributes");
  }
  const Primitive defaults{.meta = with_pairs({}, root.child("rsc_defaults"), "meta_attributes")};
  for (const pugi::xml_node resource : root.child("resources").children()) {
    read_resource(*this, resource, defaults);
  }
  for (const pugi::xml_node constraint : root.child("constraints").children()) {
    const std::string_view tag = constraint.name();
    if (tag == "rsc_location") {
      read_location(*this, constraint);
    } else if (!is_reflexive(*this, constraint)) {
      (tag == "rsc_order" ? read_order : read_colocation)(*this, constraint);
    }
  }
}

Args Configuration::primitives_in(const std::string& id) const {
  if (const auto collective = collectives.find(id); collective != collectives.end()) {
    return collective->second;
  }
  return primitives.contains(id) ? Args{id} : Args{};
}

Names Configuration::related_to(Names resources) const {
  const auto link = [&resources](const std::string& one, const std::string& other) {
    if (resources.contains(one) || resources.contains(other)) {
      resources.insert({one, other});
    }
  };
  for (std::size_t before = 0; std::exchange(before, resources.size()) != resources.size();) {
    for (const Ordering& ordering : orderings) {
      link(ordering.first, ordering.then);
    }
    for (const Colocation& colocation : colocations) {
      link(colocation.dependent, colocation.primary);
    }
    for (const std::string& id : Names(resources)) {
      if (primitives.contains(id) && primitives.at(id).needs_ping) {
        resources.insert(kPing);
      }
    }
  }
  return resources;
}

bool Configuration::node_has(NodeId id, const std::string& attribute) const {
  const auto node = nodes.find(id);
  return node != nodes.end() &&
         (node->second.contains(attribute + "=on") || node->second.contains(attribute + "=true"));
}

bool Configuration::manages(const std::string& resource) const {
  const auto found = primitives.find(resource);
  if (properties.contains("maintenance-mode=true")) {
    return false;
  }
  return found == primitives.end()
             ? !properties.contains("stop-removed-resources=false")
             : !found->second.has("is-managed=false") && !found->second.has("maintenance=true");
}

bool Configuration::manages_everything() const {
  return std::ranges::all_of(primitives,
                             [this](const auto& each) { return manages(each.first); }) &&
         std::ranges::none_of(
             nodes, [this](const auto& each) { return node_has(each.first, "maintenance"); });
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Ids and what refers to them.

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/complaints.h"

namespace mainstay::cib {
namespace {

constexpr std::array<std::string_view, 15> kNeedId = {
    "primitive", "group",      "clone",       "master", "bundle",       "template",
    "op",        "tag",        "nvpair",      "rule",   "rsc_location", "rsc_colocation",
    "rsc_order", "rsc_ticket", "resource_set"};

/// An XML name without a colon: what Pacemaker's schemas want an id to be.
bool is_id(std::string_view id) {
  const auto is_start = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  return !id.empty() && is_start(id.front()) && std::all_of(id.begin(), id.end(), [&](char c) {
    return is_start(c) || (c >= '0' && c <= '9') || c == '-' || c == '.';
  });
}

bool is_resource(const pugi::xml_node& node) {
  static constexpr std::array<std::string_view, 7> kNames = {
      "primitive", "group", "clone", "master", "bundle", "template", "tag"};
  return std::find(kNames.begin(), kNames.end(), node.name()) != kNames.end();
}

/// "VIP" of "VIP:0": an instance of a clone may be named.
std::string_view without_instance(std::string_view id) {
  const auto colon = id.rfind(':');
  const bool numbered = colon != std::string_view::npos && colon + 1 < id.size() &&
                        id.find_first_not_of("0123456789", colon + 1) == std::string_view::npos;
  return numbered ? id.substr(0, colon) : id;
}

class References {
 public:
  References(const Ids& ids, Complaints& complaints) : ids_(ids), complaints_(complaints) {}

  void resource(const pugi::xml_node& from, const char* attribute) {
    const pugi::xml_attribute named = from.attribute(attribute);
    if (!named) {
      return;
    }
    const std::string_view id = named.value();
    const auto found = ids_.find(id);
    const auto instance = ids_.find(without_instance(id));
    const auto known = found != ids_.end() ? found : instance;
    if (known == ids_.end() || !is_resource(known->second)) {
      const pugi::xml_node about =
          *from.attribute("id").value() != '\0' && !is_reference(from) ? from : owner_of(from);
      complaints_.error(about, formatted("{} refers to resource '{}', which does not exist. Create "
                                         "the resource first or correct the ID",
                                         is_reference(from) ? "resource_ref" : attribute, id));
    }
  }

  void element(const pugi::xml_node& from, const char* attribute, const char* wanted) {
    const pugi::xml_attribute named = from.attribute(attribute);
    if (!named) {
      return;
    }
    const auto found = ids_.find(named.value());
    if (found == ids_.end() || std::string_view(found->second.name()) != wanted) {
      complaints_.error(from, formatted("{} refers to '{}', but no <{}> element has that ID. "
                                        "Create the element first or correct the ID",
                                        attribute, named.value(), wanted));
    }
  }

 private:
  static bool is_reference(const pugi::xml_node& node) {
    return std::string_view(node.name()) == "resource_ref";
  }
  /// The set or constraint that holds a reference.
  static pugi::xml_node owner_of(const pugi::xml_node& node) {
    return is_reference(node) ? node.parent() : node;
  }

  const Ids& ids_;
  Complaints& complaints_;
};

/// Before the number of a replica in the name of its node.
constexpr std::string_view kReplicaMark = "-";

void check_location_node(const pugi::xml_node& location, const std::set<std::string>& nodes,
                         Complaints& complaints) {
  const std::string name = lower_case(location.attribute("node").value());
  const std::string unnumbered = name.substr(0, name.find_last_not_of("0123456789") + 1);
  const bool known =
      nodes.contains(name) || (unnumbered.ends_with(kReplicaMark) && nodes.contains(unnumbered));
  if (!name.empty() && !nodes.empty() && !known) {
    complaints.warning(location, formatted("node '{}' is not a node of this cluster. Check the "
                                           "name, unless you plan to add the node later",
                                           value_of(location, "node")));
  }
}

/// Of the members, of the remote nodes that connections and guests stand for, and what begins the
/// names of those inside a bundle.
std::set<std::string> node_names(const pugi::xml_node& configuration) {
  std::set<std::string> names;
  const auto add = [&](std::string_view name) { names.insert(lower_case(name)); };
  for (const pugi::xml_node& node : configuration.child("nodes").children("node")) {
    add(node.attribute("uname").value());
  }
  configuration.child("resources").find_node([&](const pugi::xml_node& node) {
    const std::string_view tag = node.name();
    if (tag == "primitive" && value_of(node, "provider") == "pacemaker" &&
        value_of(node, "type") == "remote") {
      add(node.attribute("id").value());
    } else if (tag == "nvpair" && value_of(node, "name") == "remote-node") {
      add(node.attribute("value").value());
    } else if (tag == "bundle") {
      add(node.attribute("id").value() + std::string(kReplicaMark));
    }
    return false;
  });
  return names;
}

}  // namespace

bool declares_id(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  return name != "node" && name != "resource_ref" && name != "obj_ref" && name != "role_ref" &&
         !(name == "role" && std::string_view(node.parent().name()) != "acls");
}

Ids check_ids(const pugi::xml_node& configuration, Complaints& complaints) {
  Ids ids;
  configuration.find_node([&](const pugi::xml_node& node) {
    if (node.type() != pugi::node_element || !declares_id(node)) {
      return false;
    }
    const pugi::xml_attribute id = node.attribute("id");
    if (!id) {
      if (std::find(kNeedId.begin(), kNeedId.end(), node.name()) != kNeedId.end() &&
          !node.attribute("id-ref")) {
        complaints.error(node, "the id attribute is missing. Add a unique ID");
      }
      return false;
    }
    if (!is_id(id.value())) {
      complaints.error(node, formatted("'{}' is not a valid ID. An ID must begin with a letter or "
                                       "'_' and contain only letters, digits, '-', '_' and '.'",
                                       id.value()));
    }
    const auto [first, fresh] = ids.emplace(id.value(), node);
    if (!fresh) {
      complaints.error(node,
                       formatted("the ID is already used by a <{}> element. Choose another ID",
                                 first->second.name()));
    }
    return false;
  });
  return ids;
}

void check_constraints(const pugi::xml_node& configuration, const Ids& ids,
                       Complaints& complaints) {
  References references(ids, complaints);
  std::optional<std::set<std::string>> nodes;  // found when a constraint names one
  configuration.child("constraints").find_node([&](const pugi::xml_node& node) {
    const std::string_view name = node.name();
    if (name == "resource_ref") {
      references.resource(node, "id");
    } else if (name.rfind("rsc_", 0) == 0) {
      for (const char* attribute : {"rsc", "with-rsc", "first", "then"}) {
        references.resource(node, attribute);
      }
    }
    if (name == "rsc_location" && node.attribute("node")) {
      if (!nodes) {
        nodes = node_names(configuration);
      }
      check_location_node(node, *nodes, complaints);
    }
    return false;
  });
}

void check_references(const pugi::xml_node& element, const Ids& ids, Complaints& complaints) {
  References references(ids, complaints);
  const std::string_view name = element.name();
  if (name == "primitive") {
    references.element(element, "template", "template");
  }
  if (name != "nvpair" || !element.attribute("name")) {
    references.element(element, "id-ref", element.name());
  }
}

}  // namespace mainstay::cib

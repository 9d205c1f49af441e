// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/remote_nodes.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/remote_nodes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/create_resource.h"

namespace mainstay::cib_edit {

Strings remote_node_names(const cib::Document& cib) {
  Strings names;
  for (const auto& [name, definition] : cib::remote_definitions(cib)) {
    if (definition.kind != cib::RemoteDefinition::Kind::bundle) {
      names.push_back(name);
    }
  }
  return names;
}

RemoteNode remote_node_named(const cib::Document& cib, const std::string& name) {
  const pugi::xml_node connection = find_resource(cib, name);
  RemoteNode node{name, parameter_of(cib, connection, "server"), name};
  if (agent_of(connection).type != "remote") {
    const auto names_guest = [&](const pugi::xml_node& pair) {
      return pair.attribute("name").value() == std::string_view("remote-node") &&
             pair.attribute("value").value() == name;
    };
    const pugi::xml_node machine =
        section(cib, "resources").find_node(names_guest).parent().parent();
    node = {name, std::string(cib::guest_option(machine, "remote-addr")), id_of(machine)};
  }
  node.address = node.address.empty() ? name : node.address;
  return node;
}

Result<RemoteNode> find_remote_node(const cib::Document& cib, const std::string& which,
                                    bool is_guest) {
  const Strings names = remote_node_names(cib);
  std::vector<RemoteNode> nodes;
  for (const std::string& name : std::ranges::count(names, which) > 0 ? Strings{which} : names) {
    nodes.push_back(remote_node_named(cib, name));
  }
  std::erase_if(nodes, [&](const RemoteNode& node) { return node.is_guest() != is_guest; });
  for (const auto key : {&RemoteNode::name, &RemoteNode::resource, &RemoteNode::address}) {
    if (std::ranges::count(nodes, which, key) > 1) {
      return fail(Errc::conflict,
                  "several nodes have the address '" + which + "'. Specify the node's name");
    }
    if (const auto found = std::ranges::find(nodes, which, key); found != nodes.end()) {
      return *found;
    }
  }
  return is_guest ? fail(Errc::not_found, "guest node '" + which + "' does not exist")
                  : fail(Errc::not_found, "remote node '" + which + "' does not exist");
}

bool is_node_name(const cib::Document& cib, const std::string& name) {
  return find_node(cib, name) ||
         cib.root()
             .child("status")
             .find_child_by_attribute("node_state", "uname", name.c_str())
             .attribute("remote_node")
             .as_bool() ||
         std::ranges::count(remote_node_names(cib), name) > 0;
}

Strings cluster_node_names(const cib::Document& cib) {
  Strings names;
  for (const pugi::xml_node node : section(cib, "nodes").children("node")) {
    if (node.attribute("type").value() != std::string_view("remote")) {
      names.emplace_back(node.attribute("uname").value());
    }
  }
  return names;
}

Strings all_node_names(const cib::Document& cib) {
  const Strings members = cluster_node_names(cib);
  Strings names = members;
  for (std::string& name : remote_node_names(cib)) {
    if (std::ranges::count(members, name) == 0) {
      names.push_back(std::move(name));
    }
  }
  return names;
}

void add_remote_entry(cib::Change& change, const cib::Document& cib, const std::string& name,
                      const char* set_tag, const std::string& set_id, const Options& values) {
  pugi::xml_document scratch;
  pugi::xml_node node = scratch.append_child("node");
  node.append_attribute("id") = name.c_str();
  node.append_attribute("uname") = name.c_str();
  node.append_attribute("type") = "remote";
  append_nvpairs(node, set_tag, free_id(cib, set_id), values);
  if (node.first_child()) {
    append_to_section(change, cib, "nodes", node);
  }
}

}  // namespace mainstay::cib_edit

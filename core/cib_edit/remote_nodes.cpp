// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/remote_nodes.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/create_resource.h"

namespace mainstay::cib_edit {

std::vector<RemoteNode> remote_nodes(const cib::Document& cib) {
  std::vector<RemoteNode> nodes;
  for (const pugi::xml_node resource : section(cib, "resources").children()) {
    for (const pugi::xml_node primitive : primitives_of(resource)) {
      const model::AgentName agent = agent_of(primitive);
      const bool is_connection = agent.provider == "pacemaker" && agent.type == "remote";
      const std::string name = is_connection
                                   ? id_of(primitive)
                                   : nvpair_value(primitive, "meta_attributes", "remote-node");
      if (!name.empty()) {
        const std::string address = is_connection
                                        ? nvpair_value(primitive, "instance_attributes", "server")
                                        : nvpair_value(primitive, "meta_attributes", "remote-addr");
        nodes.push_back({name, address.empty() ? name : address, id_of(primitive)});
      }
    }
  }
  return nodes;
}

Result<RemoteNode> find_remote_node(const cib::Document& cib, const std::string& which,
                                    bool is_guest) {
  std::vector<RemoteNode> nodes = remote_nodes(cib);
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

bool has_remote_connections(const cib::Document& cib) {
  return !section(cib, "resources").first_element_by_path("bundle/primitive").empty() ||
         !remote_nodes(cib).empty();
}

bool is_node_name(const cib::Document& cib, const std::string& name) {
  return find_node(cib, name) ||
         cib.root()
             .child("status")
             .find_child_by_attribute("node_state", "uname", name.c_str())
             .attribute("remote_node")
             .as_bool() ||
         std::ranges::count(remote_nodes(cib), name, &RemoteNode::name) > 0;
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
  for (RemoteNode& node : remote_nodes(cib)) {
    if (std::ranges::count(members, node.name) == 0) {
      names.push_back(std::move(node.name));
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

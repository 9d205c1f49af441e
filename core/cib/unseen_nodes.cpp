// SPDX-License-Identifier: Apache-2.0
#include "core/cib/unseen_nodes.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/evidence.h"
#include "core/cib/node_state.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"

namespace mainstay::cib {

std::vector<UnseenNode> unseen_nodes(const Document& document) {
  const RemoteDefinitions definitions = remote_definitions(document);
  std::vector<UnseenNode> nodes;
  bool has_bundles = false;
  for (const auto& [name, definition] : definitions) {
    has_bundles = has_bundles || definition.kind == RemoteDefinition::Kind::bundle;
    if (definition.kind != RemoteDefinition::Kind::bundle && !definition.is_cloned &&
        is_remote_unseen(document, name)) {
      nodes.push_back(
          {name, definition.kind == RemoteDefinition::Kind::guest ? definition.resource : ""});
    }
  }
  if (nodes.empty() && !has_bundles) {
    return nodes;
  }
  const std::set<std::string> found = resources_found_active(document);
  std::erase_if(nodes, [&](const UnseenNode& node) {
    return !node.container.empty() && !found.contains(node.container);
  });
  for (const std::string& resource : found) {
    if (const std::string replica = replica_in(definitions, resource);
        !replica.empty() && is_remote_unseen(document, replica)) {
      nodes.push_back({.name = replica, .container = resource, .is_replica = true});
    }
  }
  return nodes;
}

std::set<std::string> containers_in_use(const Document& document) {
  std::set<std::string> containers;
  for (const auto& [name, definition] : remote_definitions(document)) {
    if (definition.kind == RemoteDefinition::Kind::guest &&
        value_of(find_node_state(TreeAccess::of(document), name), kRemoteMark) == kRemoteActive) {
      containers.insert(definition.resource);
    }
  }
  return containers;
}

std::set<std::string> unseen_cluster_nodes(const Document& document) {
  std::set<std::string> names;
  for (const pugi::xml_node& node :
       document.root().child("configuration").child("nodes").children("node")) {
    const std::string name(value_of(node, "uname"));
    if (value_of(node, "type") != "remote" &&
        !membership_of(find_node_state(TreeAccess::of(document), name)).is_recorded) {
      names.insert(name);
    }
  }
  return names;
}

bool may_act_unobserved(const Document& document, const std::string& node) {
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  if (remote_definitions(document).contains(node)) {
    return value_of(state, kRemoteMark) == kRemoteLost ||
           std::ranges::count(unseen_nodes(document), node, &UnseenNode::name) > 0;
  }
  const pugi::xml_node nodes = document.root().child("configuration").child("nodes");
  return child_with(nodes, "node", "uname", node) && !membership_of(state).has_daemon &&
         value_of(state, "expected") != "down";
}

std::vector<std::string> nodes_with_only_attributes(const Document& document) {
  std::vector<std::string> names;
  for (const pugi::xml_node& state : document.root().child("status").children("node_state")) {
    if (!state.attribute("remote_node") && !state.attribute("in_ccm")) {
      names.emplace_back(state.attribute("uname").value());
    }
  }
  return names;
}

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
// Remote and guest nodes are defined by resources. <nodes> need not list them.
#pragma once

#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

struct RemoteNode {
  std::string name;
  std::string address;
  std::string resource;  ///< the connection, or the virtual machine of a guest

  bool is_guest() const { return resource != name; }
};

/// The remote and guest nodes of cib::remote_definitions(), sorted, without bundles.
Strings remote_node_names(const cib::Document& cib);
/// The address and the resource of a node that remote_node_names() lists.
RemoteNode remote_node_named(const cib::Document& cib, const std::string& name);

/// Finds a node of that kind by its name, else by its resource or address.
/// Errors: Errc::not_found; Errc::conflict if several nodes have the address.
Result<RemoteNode> find_remote_node(const cib::Document& cib, const std::string& which,
                                    bool is_guest);

/// Whether `name` is a cluster node, a remote or guest node, or a bundle replica that has run.
bool is_node_name(const cib::Document& cib, const std::string& name);
/// The nodes that run corosync.
Strings cluster_node_names(const cib::Document& cib);
/// The cluster nodes, then the remote and guest nodes.
Strings all_node_names(const cib::Document& cib);

/// Adds the <node> of a remote or guest node with one set of values, unless all values are empty.
void add_remote_entry(cib::Change& change, const cib::Document& cib, const std::string& name,
                      const char* set_tag, const std::string& set_id, const Options& values);

}  // namespace mainstay::cib_edit

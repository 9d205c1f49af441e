// SPDX-License-Identifier: Apache-2.0
// Nodes that may run resources of which the CIB has no history.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

struct UnseenNode {
  std::string name;
  std::string container{};  ///< empty for a remote node
  bool is_replica = false;  ///< it can only run the primitive of its bundle
};

/// The remote nodes, guests and bundle replicas for which is_remote_unseen() holds. A guest or a
/// replica counts only if its container is among resources_found_active(), because a container that
/// this cluster has just started runs nothing.
std::vector<UnseenNode> unseen_nodes(const Document& document);

/// The containers of the guests that the cluster is using.
std::set<std::string> containers_in_use(const Document& document);

/// The cluster nodes that the cluster has not seen since it started.
std::set<std::string> unseen_cluster_nodes(const Document& document);

/// Whether the cluster has no contact with that cluster, remote or guest node, and does not know it
/// to be down.
bool may_act_unobserved(const Document& document, const std::string& node);

/// The nodes that have a node_state, but neither as a cluster node nor as a remote node.
std::vector<std::string> nodes_with_only_attributes(const Document& document);

}  // namespace mainstay::cib

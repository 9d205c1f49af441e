// SPDX-License-Identifier: Apache-2.0
// The controller's access to remote nodes, guest nodes and bundle replicas in the CIB.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::cib {

/// An attribute of a remote node's node_state. It has what the connection's history cannot show.
inline constexpr const char* kRemoteMark = "mainstay-remote";
/// The node may run resources, regardless of its history.
inline constexpr std::string_view kRemoteActive = "active";
/// No member can reach the node, so it must be fenced.
inline constexpr std::string_view kRemoteLost = "lost";
/// The node is off. Its connection stays stopped until it responds.
inline constexpr std::string_view kRemoteDown = "down";

/// An attribute of a remote node's node_state in a copy for the scheduler: the cluster has had no
/// session with the node, and does not know what it runs. The same holds without a node_state.
inline constexpr const char* kRemoteUnseen = "mainstay-unseen";

struct RemoteDefinition {
  enum class Kind { remote, guest, bundle };
  Kind kind = Kind::remote;
  std::string resource{};   ///< the connection, the container or the bundle
  bool is_cloned = false;   ///< the scheduler then creates no node
  std::string settings{};   ///< differs if a parameter or meta attribute differs
  bool was_managed = true;  ///< see previous_settings.h
};
/// By node name, or by the id of a bundle that has a primitive.
using RemoteDefinitions = std::map<std::string, RemoteDefinition>;

RemoteDefinitions remote_definitions(const Document& document);
/// The definition of that node, or of the bundle that it is a replica of; otherwise null.
const RemoteDefinition* find_definition(const RemoteDefinitions& all, const std::string& node);
/// The bundle replica that runs in this resource; empty if it is not the container of one.
std::string replica_in(const RemoteDefinitions& all, std::string container);
/// The resource that runs this guest node; empty for other nodes and for replicas.
std::string container_of(const RemoteDefinitions& all, const std::string& node);

/// Creates the node_state if it is missing. `mark` may be empty.
void update_remote_state(Document& document, const std::string& node, std::string_view mark,
                         bool was_fenced);
void mark_remote_unseen(Document& document, const std::string& node);
bool is_remote_unseen(const Document& document, const std::string& node);
void remove_node_state(Document& document, const std::string& node);

/// A recurring operation: "RESOURCE_OPERATION_INTERVAL".
std::string operation_key(const std::string& resource, const std::string& operation,
                          Duration interval);

struct RecordedOperations {
  std::vector<std::string> recurring;  ///< see operation_key()
  std::vector<std::string> failed;     ///< the resources that have a failure
};
RecordedOperations recorded_operations(const Document& document, const std::string& node);

}  // namespace mainstay::cib

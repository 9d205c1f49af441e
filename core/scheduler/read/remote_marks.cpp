// SPDX-License-Identifier: Apache-2.0
// Applies the marks of core/cib/remote_nodes.h. A CIB that Pacemaker wrote has none.
#include <algorithm>

#include "core/cib/remote_nodes.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

void apply_remote_mark(Reading& reading, int index, std::string_view mark) {
  using Kind = model::Reason::Kind;
  model::NodeState& node = reading.node(index);
  model::Resource& connection = reading.resource(node.remote_resource);
  const bool is_contained = connection.container_index >= 0;
  const bool is_fenceable =
      (is_contained || reading.state.options.fencing_enabled) && connection.managed;
  if (mark == cib::kRemoteActive) {
    if (connection.running_on.empty() && is_fenceable && !is_contained && !node.maintenance) {
      node.unseen = true;  // It is fenced unless its connection starts.
      demand_fencing(reading.state, index, {Kind::connection_lost_with_unknown});
    }
    return;
  }
  node.online = false;
  if (mark == cib::kRemoteLost && is_fenceable) {
    node.unseen = false;
    node.fence_reason = {};
    demand_fencing(reading.state, index, {Kind::connection_lost});
  }
  if (mark == cib::kRemoteDown || !is_contained) {
    connection.next_role = model::Role::stopped;
    connection.failed = connection.failed && !connection.running_on.empty();
  }
}

/// Reverts manage_unseen_connections() for a guest whose container has failed and is not recovered.
/// Its connection cannot start, so resources that were assigned to it would only be stopped.
void exclude_failed_guests(Reading& reading) {
  if (std::ranges::none_of(reading.state.nodes, &model::NodeState::records_as_run)) {
    return;
  }
  for (const model::NodeState& node : reading.state.nodes) {
    if (node.remote_resource < 0) {
      continue;
    }
    model::Resource& connection = reading.resource(node.remote_resource);
    if (connection.container_index >= 0 && connection.running_on.empty() &&
        reading.resource(connection.container_index).failed &&
        !reading.resource(connection.container_index).managed) {
      connection.managed = false;
    }
  }
}

}  // namespace

/// A connection ends with the daemons that held it, so no probe can find it as Pacemaker's does.
/// Without a new one, a healthy node would be fenced as unseen.
void manage_unseen_connections(Reading& reading) {
  const auto& nodes = reading.state.nodes;
  if (reading.state.options.maintenance_mode ||
      std::ranges::none_of(nodes, &model::NodeState::records_as_run)) {
    return;
  }
  for (model::NodeState& node : reading.state.nodes) {
    if (node.remote_resource < 0 || reading.resource(node.remote_resource).managed) {
      continue;
    }
    const pugi::xml_node state = reading.cib.child("status").find_child_by_attribute(
        "node_state", "uname", node.name.c_str());
    if (!state || state.attribute(cib::kRemoteUnseen)) {
      model::Resource& connection = reading.resource(node.remote_resource);
      connection.managed = true;
      connection.maintenance = false;
      node.maintenance = true;
    }
  }
}

/// Pacemaker names a remote node only when it has a state. Until then, a colocation takes all such
/// nodes for the same one, and the members of a group can start on different nodes. Resources would
/// also move to such a node although it is in standby.
void identify_unseen_remotes(Reading& reading) {
  if (std::ranges::none_of(reading.state.nodes, &model::NodeState::records_as_run)) {
    return;
  }
  for (model::NodeState& node : reading.state.nodes) {
    if (node.type == model::NodeType::remote) {
      node.attributes.try_emplace("#uname", node.name);
      node.standby = node.standby || read_bool(node.attributes, "standby", false);
    }
  }
}

void read_remote_marks(Reading& reading) {
  exclude_failed_guests(reading);
  for (const pugi::xml_node state : reading.cib.child("status").children("node_state")) {
    const std::string_view mark = attr_view(state, cib::kRemoteMark);
    const auto named = reading.node_by_name.find(attr(state, "uname"));
    if (mark.empty() || named == reading.node_by_name.end()) {
      continue;
    }
    reading.node(named->second).records_as_run = true;
    if (reading.node(named->second).remote_resource >= 0) {
      apply_remote_mark(reading, named->second, mark);
    }
  }
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
// Node status: online, pending, unclean, standby, maintenance. With fencing, a node that left
// without a clean shutdown must be fenced. Without fencing, it is treated as down.

#include <algorithm>

#include "core/cib/failures.h"
#include "core/cib/node_state.h"
#include "core/cib/status.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

using Why = model::Reason::Kind;

void judge_without_fencing(Reading& reading, int index, const cib::Membership& signs) {
  model::NodeState& node = reading.node(index);
  if (!signs.is_in_ring) {
    return;
  }
  if (signs.has_daemon) {
    node.online = signs.join == "member";
  } else if (node.expected_up) {
    demand_fencing(reading.state, index, {Why::node_unexpectedly_down});
  }
}

bool pending_too_long(Reading& reading, const cib::Membership& signs) {
  const Duration limit = reading.state.options.node_pending_timeout;
  return limit > Duration(0) && signs.in_ring_since > 0 && !signs.has_daemon &&
         reading.clock.reached(after(signs.in_ring_since, limit));
}

void judge_with_fencing(Reading& reading, int index, const cib::Membership& signs) {
  model::NodeState& node = reading.node(index);
  node.online = signs.is_in_ring;
  const auto terminate = node.attributes.find("terminate");
  const bool requested = terminate != node.attributes.end() && terminate->second != "0" &&
                         (is_true(terminate->second) || parse_int(terminate->second, 0) > 0);
  if (node.shutdown) {
    node.online = signs.has_daemon;
  } else if (!signs.is_recorded) {
    demand_fencing(reading.state, index, {Why::node_unseen});
  } else if (signs.join == "banned") {
    demand_fencing(reading.state, index, {Why::node_banned});
  } else if (requested) {
    if (signs.is_in_ring || signs.has_daemon || signs.join != "down") {
      demand_fencing(reading.state, index, {Why::requested_node});
    }
  } else if (signs.expected == "down") {
    if (pending_too_long(reading, signs)) {
      demand_fencing(reading.state, index, {Why::node_pending_too_long});
    } else if (signs.is_in_ring || signs.has_daemon) {
      node.pending = true;
    }
  } else if (!signs.is_in_ring) {
    demand_fencing(reading.state, index, {Why::node_left});
  } else if (!signs.has_daemon) {
    demand_fencing(reading.state, index, {Why::node_process_gone});
  } else if (signs.join == "pending" || signs.join == "down") {
    node.pending = true;
  } else if (signs.join != "member") {
    demand_fencing(reading.state, index, {Why::node_state_unknown});
  }
}

void apply_attributes(model::NodeState& node) {
  const auto flag = [&](const char* name) { return read_bool(node.attributes, name, false); };
  node.standby = node.standby || flag("standby");
  node.maintenance = node.maintenance || flag("maintenance");
}

}  // namespace

void read_transient(Reading& reading, int index, pugi::xml_node state) {
  model::NodeState& node = reading.node(index);
  RuleContext context = reading.rule_context();
  context.node_attributes = &node.attributes;
  model::Values values;
  read_blocks(state.child("transient_attributes"), "instance_attributes", reading.ids, context,
              values);
  for (const auto& [name, value] : values) {
    if (name.starts_with(cib::kFailCountPrefix)) {
      node.fail_counts[name.substr(cib::kFailCountPrefix.size())] = parse_score(value);
    } else if (name.starts_with(cib::kLastFailurePrefix)) {
      node.last_failures[name.substr(cib::kLastFailurePrefix.size())] =
          std::strtoll(value.c_str(), nullptr, 10);
    }
    node.attributes[name] = value;
    reading.state.options.have_watchdog |= name == "#watchdog";
  }
  read_blocks(state.child("transient_attributes"), "utilization", reading.ids, context,
              node.utilization);
}

/// A guest is fenced by the recovery of its container.
void fail_container(model::ClusterState& state, int index, model::NodeState& guest) {
  model::Resource& container = state.resources[at(index)];
  if (!container.failed && container.managed) {
    guest.remote_requires_reset = true;
    container.failed = container.stop_if_failed = true;
  }
}

void demand_fencing(model::ClusterState& state, int index, const model::Reason& reason) {
  model::NodeState& node = state.nodes[at(index)];
  if (node.remote_resource >= 0) {
    model::Resource& connection = state.resources[at(node.remote_resource)];
    if (connection.container_index >= 0) {
      fail_container(state, connection.container_index, node);
      return;
    }
    if (connection.removed_filler) {
      connection.failed = connection.stop_if_failed = true;  // its guest is gone already
      return;
    }
    node.remote_requires_reset = node.remote_requires_reset || connection.managed;
  }
  node.unclean = true;
  if (!node.fence_reason) {
    node.fence_reason = reason;
    int newest = -1;
    for (const model::NodeState& other : state.nodes) {
      newest = std::max(newest, other.fence_order);
    }
    node.fence_order = newest + 1;
  }
}

int node_named(const Reading& reading, const std::string& name) {
  const auto found = reading.node_by_folded_name.find(name);
  return found == reading.node_by_folded_name.end() ? -1 : found->second;
}

int node_of_state(const Reading& reading, pugi::xml_node state) {
  const std::string id = attr(state, "id");
  if (id.empty()) {
    return -1;
  }
  const auto found = reading.node_by_id.find(id);
  return found == reading.node_by_id.end() ? node_named(reading, attr(state, "uname"))
                                           : found->second;
}

void read_node_states(Reading& reading) {
  const bool fencing = reading.state.options.fencing_enabled;
  for (const pugi::xml_node state : reading.cib.child("status").children("node_state")) {
    const int index = node_of_state(reading, state);
    if (index < 0) {
      continue;
    }
    model::NodeState& node = reading.node(index);
    if (node.type == model::NodeType::remote) {
      // The rest follows from the connection's history.
      node.remote_was_fenced = parse_int(attr(state, "node_fenced"), 0) > 0;
      continue;
    }
    read_transient(reading, index, state);
    node.unseen = false;
    node.unclean = false;
    apply_attributes(node);
    const cib::Membership signs = cib::membership_of(state);
    const auto shutdown = node.attributes.find("shutdown");
    node.shutdown = shutdown != node.attributes.end() && shutdown->second != "0";
    node.expected_up = !node.shutdown && signs.expected == "member";
    node.records_as_run = attr_is(state, "crm-debug-origin", cib::kDebugOrigin);
    if (fencing) {
      judge_with_fencing(reading, index, signs);
    } else {
      judge_without_fencing(reading, index, signs);
    }
    if (node.online && !reading.state.options.have_quorum &&
        reading.state.options.quorum_policy == model::QuorumPolicy::fence) {
      demand_fencing(reading.state, index, {Why::node_without_quorum});
    }
  }
}

}  // namespace mainstay::scheduler

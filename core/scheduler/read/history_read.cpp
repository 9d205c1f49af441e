// SPDX-License-Identifier: Apache-2.0
// Reads lrm_resource histories and attaches each to a resource. An unknown name is a resource that
// was removed from the configuration.
#include <algorithm>

#include "core/cib/remote_nodes.h"
#include "core/cib/status.h"
#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

using model::HistoryEntry;
using model::Resource;

bool earlier(const HistoryEntry& a, const HistoryEntry& b) {
  if (a.call_id == b.call_id) {
    return a.call_id >= 0 && a.last_change < b.last_change && a.last_change > 0;
  }
  if (a.call_id < 0 || b.call_id < 0) {
    return b.call_id < 0;
  }
  return a.call_id < b.call_id;
}

/// What is pending is the newest, unless the same controller has gone on to later transitions.
void place_pending(std::vector<HistoryEntry>& entries) {
  for (auto pending = entries.begin(); pending != entries.end(); ++pending) {
    if (pending->call_id < 0) {
      const auto later = std::find_if(entries.begin(), pending, [&](const HistoryEntry& entry) {
        return compare_age(entry, *pending, true) > 0;
      });
      std::rotate(later, pending, std::next(pending));
    }
  }
}

void read_lrm_resource(Reading& reading, pugi::xml_node xml, int node) {
  model::HistoryResource history;
  history.id = attr_view(xml, "id");
  history.standard = xml.attribute("class").value();
  history.provider = xml.attribute("provider").value();
  history.type = xml.attribute("type").value();
  history.container = xml.attribute("container").value();
  const auto operations = xml.children("lrm_rsc_op");
  history.entries.reserve(
      static_cast<std::size_t>(std::distance(operations.begin(), operations.end())));
  for (const pugi::xml_node op : operations) {
    history.entries.push_back(read_entry(op));
  }
  const std::string lock = reading.state.options.shutdown_lock ? attr(xml, "shutdown-lock") : "";
  const std::string source = attr(xml, cib::kArrivingFrom);
  if (xml.attribute(cib::kUnprobed)) {
    note_unprobed(reading, xml, node);
  }
  if (history.entries.empty() && lock.empty() && source.empty()) {
    return;
  }
  if (history.entries.size() > 1) {
    std::reverse(history.entries.begin(), history.entries.end());  // of equals the last goes first
    std::stable_sort(history.entries.begin(), history.entries.end(), earlier);
  }
  place_pending(history.entries);
  int index = find_for_history(reading, history.id, node);
  if (index < 0) {
    if (history.entries.empty() && source.empty()) {
      return;
    }
    index = read_removed_resource(reading, xml);
  }
  if (!lock.empty()) {
    const Second since = std::strtoll(lock.c_str(), nullptr, 10);
    const Duration limit = reading.state.options.shutdown_lock_limit;
    if (since > 0 && limit > Duration(0) && reading.clock.reached(after(since, limit) + 1)) {
      reading.state.demands.push_back({model::HistoryDemand::Kind::clear_history,
                                       index,
                                       node,
                                       {model::Reason::Kind::lock_expired}});
    } else if (since > 0) {
      reading.resource(index).lock_node = node;
      reading.resource(index).lock_time = since;
    }
  }
  if (reading.resource(index).id != history.id) {
    reading.resource(index).history_id = history.id;
  }
  if (!source.empty()) {
    reading.arrivals.push_back({index, node, source});
  }
  history.resource = index;
  auto& known = reading.node(node).history;
  known.push_back(std::move(history));
  HistoryReading(reading, index, node)
      .run(known.back().entries, !xml.attribute(cib::kMayBePromoted).empty());
}

/// What lived in a container that is still there is part of it, though it was removed.
void link_removed_fillers(Reading& reading, int node) {
  for (const model::HistoryResource& history : reading.node(node).history) {
    const int index = history.resource;
    Resource& resource = reading.resource(index);
    if (!resource.removed_filler) {
      continue;
    }
    const int container = reading.resource_by_id.find(std::string_view(history.container));
    if (resource.container_index < 0 && container >= 0) {
      resource.container_index = container;
      reading.resource(container).fillers.push_back(index);
    }
  }
}

void read_node_history(Reading& reading, pugi::xml_node state, int node) {
  reading.node(node).history_known = true;
  reading.node(node).absent = !state.attribute(cib::kAbsent).empty();
  reading.node(node).records_as_run = attr_is(state, "crm-debug-origin", cib::kDebugOrigin);
  const auto histories = state.child("lrm").child("lrm_resources").children("lrm_resource");
  // Neighbors usually have equally many histories. Counting them would take another pass.
  reading.node(node).history.reserve(node > 0 ? reading.node(node - 1).history.size() : 0);
  for (const pugi::xml_node xml : histories) {
    read_lrm_resource(reading, xml, node);
  }
  reading.node(node).history.shrink_to_fit();
  link_removed_fillers(reading, node);
}

/// Whether what is known so far tells how to take this node's history.
bool is_ready(const Reading& reading, const model::NodeState& node, pugi::xml_node state) {
  const auto& options = reading.state.options;
  if (node.remote_resource >= 0) {
    const Resource& connection = reading.state.resources[at(node.remote_resource)];
    if (connection.container_index >= 0) {
      const Resource& container = reading.state.resources[at(connection.container_index)];
      return connection.role == model::Role::started && container.role == model::Role::started;
    }
    // Pacemaker takes the node for offline if the history of its connection comes later.
    return connection.role == model::Role::started ||
           (options.shutdown_lock && attr_view(state, cib::kRemoteMark) != cib::kRemoteActive);
  }
  if (node.type == model::NodeType::remote) {
    return false;
  }
  // Without fencing, instances are numbered by the nodes that are online alone.
  return options.fencing_enabled || options.shutdown_lock || node.online;
}

/// One walk over the status section; true if a history was read, on which others may depend.
bool read_ready_histories(Reading& reading, bool all) {
  bool progress = false;
  for (const pugi::xml_node state : reading.cib.child("status").children("node_state")) {
    const int index = node_of_state(reading, state);
    // What has no name yet is about to join: there is nothing to learn from it.
    if (index < 0 || attr_view(state, "uname").empty() || reading.node(index).history_known ||
        (!all && !is_ready(reading, reading.node(index), state))) {
      continue;
    }
    if (reading.node(index).type == model::NodeType::remote) {
      judge_remote_node(reading, index);
      read_remote_state(reading, index, state);
    }
    read_node_history(reading, state, index);
    progress = true;
  }
  return progress;
}

/// A lock on what runs meanwhile is void, and so is the history that says so.
void forget_broken_locks(Reading& reading) {
  for (int index = 0; index < static_cast<int>(reading.state.resources.size()); ++index) {
    const Resource& resource = reading.resource(index);
    if (resource.lock_node >= 0 && !resource.running_on.empty() &&
        may_be_locked(reading.state, index)) {
      reading.state.demands.push_back({model::HistoryDemand::Kind::clear_history,
                                       index,
                                       resource.lock_node,
                                       {model::Reason::Kind::runs_already}});
    }
  }
}

/// A remote node that shuts down because its connection is disabled has no time of its own.
void date_new_locks(Reading& reading) {
  for (Resource& resource : reading.state.resources) {
    if (resource.running_on.size() != 1 || !reading.node(resource.running_on.front()).shutdown) {
      continue;
    }
    const model::Values& attributes = reading.node(resource.running_on.front()).attributes;
    const auto requested = attributes.find("shutdown");
    const Second since =
        requested == attributes.end() ? 0 : std::strtoll(requested->second.c_str(), nullptr, 10);
    resource.lock_time = since > 0 ? since : reading.clock.stamp();
  }
}

/// An instance of a promotable clone that was started is unpromoted; a group as a whole, unless one
/// of its members is known to be more than started.
void call_started_unpromoted(Reading& reading) {
  const auto is_more = [&](int member) {
    return reading.resource(member).role > model::Role::started;
  };
  for (const Resource& clone : reading.state.resources) {
    if (!clone.promotable || clone.variant != model::Variant::clone) {
      continue;
    }
    for (const int instance : clone.children) {
      const std::vector<int> group = reading.resource(instance).children;
      const std::vector<int> members = group.empty() ? std::vector<int>{instance} : group;
      if (std::any_of(members.begin(), members.end(), is_more)) {
        continue;
      }
      for (const int member : members) {
        model::Role& role = reading.resource(member).role;
        role = role == model::Role::started ? model::Role::unpromoted : role;
      }
    }
  }
}

}  // namespace

int read_removed_resource(Reading& reading, pugi::xml_node xml) {
  const int index = add_removed_resource(
      reading, attr(xml, "id"), {attr(xml, "class"), attr(xml, "provider"), attr(xml, "type")});
  reading.resource(index).removed_filler = !attr_view(xml, "container").empty();
  link_connection(reading, index);
  if (reading.resource(index).remote_node >= 0) {
    reading.node(reading.resource(index).remote_node).shutdown = true;
  }
  if (!reading.state.options.stop_removed_resources) {
    reading.resource(index).managed = false;
    return index;
  }
  add_history_score(reading.state, index, -1, -model::kInfinity, model::ScoreCause::removed);
  for (int n = 0; n < reading.node_count(); ++n) {
    if (reading.node(n).online && counted_failures(reading, index, n) > 0) {
      demand(
          reading,
          {model::HistoryDemand::Kind::clear_failcount, index, n, {model::Reason::Kind::removed}});
    }
  }
  return index;
}

bool may_be_locked(const model::ClusterState& state, int index) {
  const Resource& resource = state.resources[at(index)];
  const int parent = resource.parent;
  const auto in_plain_group = [&] {
    const Resource& around = state.resources[at(parent)];
    return around.variant == model::Variant::group && around.parent < 0;
  };
  return resource.variant == model::Variant::primitive && resource.agent.standard != "stonith" &&
         !resource.is_remote && (parent < 0 || in_plain_group());
}

void read_histories(Reading& reading) {
  while (read_ready_histories(reading, false)) {
  }
  if (reading.state.options.fencing_enabled) {
    read_ready_histories(reading, true);
  }
  for (const auto& [resource, node, source] : reading.arrivals) {
    HistoryReading(reading, resource, node).take_arrival(source);
  }
  read_unprobed(reading);
  stop_needed_containers(reading);
  forget_broken_locks(reading);
  date_new_locks(reading);
  call_started_unpromoted(reading);
  for (int index = 0; index < reading.node_count(); ++index) {
    model::NodeState& node = reading.node(index);
    if (node.type != model::NodeType::remote) {
      continue;
    }
    if (node.shutdown && node.remote_resource >= 0) {
      reading.resource(node.remote_resource).next_role = model::Role::stopped;
    }
    if (!node.history_known) {
      judge_remote_node(reading, index);
    }
  }
  read_remote_marks(reading);
}

}  // namespace mainstay::scheduler

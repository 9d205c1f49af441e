// SPDX-License-Identifier: Apache-2.0
// The resource agent ocf:pacemaker:remote. Its results follow from the replicated state of its
// node, so every member computes them, and the connection's history always agrees with that state.
#include <algorithm>

#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/controller/replica.h"
#include "core/fencing/device.h"

namespace mainstay::controller {
namespace {

/// An action on the connection's owner that no transition has requested.
OrderedAction implied_action(const RemoteNode& node, const char* task) {
  OrderedAction action = node.start;
  action.key = "0:0:0:" + std::string(36, '0');
  action.task = task;
  action.node = node.owner;
  return action;
}

}  // namespace

OperationResult Replica::connection_result(const OrderedAction& action, int rc) {
  OperationResult result;
  result.action = action;
  result.call_id = static_cast<std::int64_t>(++connection_calls_);
  result.rc = rc;
  result.watched = action.interval > Duration{0};
  return result;
}

void Replica::complete(const OrderedAction& action, int rc, const std::string& reason) {
  connection_results_.emplace_back(connection_result(action, rc)).exit_reason = reason;
}

/// An action that is not put in flight was planned for an earlier state. The DC then plans again.
void Replica::run_connection(const OrderedAction& action, WallTime sent) {
  remotes_time_ = sent;
  changed_remotes_.insert(action.resource);
  if (action.task == "start" || action.task == "migrate_from") {
    start_connection(action, sent);
    return;
  }
  const auto found = remotes_.find(action.resource);
  const bool is_owner = found != remotes_.end() && found->second.owner == action.node;
  if (!is_owner && !is_probe(action) && action.task != "stop") {
    cib::forget_resource(document_, action.node, action.resource);
    return;
  }
  in_flight_[action.key] = action;
  if (is_owner && action.task == "stop") {
    found->second.stop = action.key;
    stop_connection_if_due(action.resource);
    return;
  }
  if (action.interval > Duration{0}) {
    found->second.monitor = action;
  }
  complete(action, is_probe(action) && !is_owner ? model::kOcfNotRunning : model::kOcfOk);
}

void Replica::start_connection(const OrderedAction& action, WallTime sent) {
  const std::string& name = action.resource;
  if (!is_remote(name)) {
    in_flight_[action.key] = action;
    complete(action, model::kOcfErrConfigured,
             name + " cannot be a remote node: check that no cluster node has this name");
    return;
  }
  const auto [entry, is_unseen] = remotes_.try_emplace(name);
  RemoteNode& node = entry->second;
  if (node.state == RemoteNode::State::lost || node.state == RemoteNode::State::down ||
      in_flight_.contains(node.start.key)) {
    return;
  }
  node.is_clean = is_unseen ? !cib::fences_at_startup(document_) : node.is_clean;
  if (action.task == "migrate_from" && supports(Feature::lasting_evidence) && !node.owner.empty() &&
      node.owner != action.node) {
    cib::forget_resource(document_, node.owner, name);  // The whole migration happens here.
  }
  node.start = in_flight_[action.key] = action;
  node.owner = action.node;
  if (const auto container = action.meta.find("container");
      container != action.meta.end() && node.container != container->second) {
    guests_.erase(std::exchange(node.container, container->second));
    guests_[node.container] = name;
    node.host = cib::node_that_may_run(document_, node.container, evidence());
    node.is_replica = !remote_definitions_.contains(name);
  }
  if (node.is_active()) {  // The session follows when the new owner reaches the node.
    complete(action, model::kOcfOk);
    return;
  }
  node.reason.clear();
  set_state(name, RemoteNode::State::searching);
  record_pending(action, sent);
}

/// The stop waits for a session and for the results of the node's actions. A partition without
/// quorum and the container of a guest cannot wait for a session; the node then stays active.
void Replica::stop_connection_if_due(const std::string& name) {
  const auto found = remotes_.find(name);
  if (found == remotes_.end() || !in_flight_.contains(found->second.stop)) {
    return;
  }
  RemoteNode& node = found->second;
  const bool is_connected = node.state == RemoteNode::State::connected;
  if (is_connected ? has_actions(name) : facts_.quorate && node.container.empty()) {
    return;
  }
  complete(in_flight_.at(std::exchange(node.stop, {})), model::kOcfOk);
  node.owner.clear();
  if (!is_connected) {
    return;
  }
  const bool is_leaving = attribute(name, "shutdown").has_value();
  node.is_clean = !cib::may_run_resources(document_, name, evidence());
  if (is_leaving && node.is_clean) {
    take_remote_as_down(name, false);
    return;
  }
  for (const char* each : {"shutdown", fencing::kWatchdogAttribute}) {
    cib::set_transient_attribute(document_, name, each, std::nullopt);
  }
  set_state(name, is_leaving ? RemoteNode::State::down : RemoteNode::State::stopped);
  forget_if_unconfigured(name);
}

void Replica::fail_connection(const std::string& name) {
  const RemoteNode& node = remotes_.at(name);
  const std::string reason = node.reason.empty() ? "the node does not respond" : node.reason;
  in_flight_.erase(node.stop);
  if (in_flight_.contains(node.start.key)) {
    complete(node.start, model::kOcfErrGeneric, reason);
  } else if (!node.owner.empty() && !node.monitor.key.empty()) {
    OrderedAction monitor = node.monitor;
    monitor.node = node.owner;
    complete(monitor, model::kOcfErrGeneric, reason);
  }
}

void Replica::forgive_connection(const std::string& name) {
  cib::clear_failures(document_, "", name, "", std::nullopt);
  cib::forget_resource(document_, "", name);
}

/// Stops the connection resource without a transition.
void Replica::end_connection(const std::string& name) {
  RemoteNode& node = remotes_.at(name);
  if (node.owner.empty()) {
    return;
  }
  in_flight_.erase(node.start.key);
  in_flight_.erase(node.stop);
  if (cib::has_history(document_, node.owner, name)) {
    complete(implied_action(node, "stop"), model::kOcfOk);
  }
  node.owner.clear();
}

/// Records that the connection is started on its owner.
void Replica::record_connection(const std::string& name) {
  apply(connection_result(implied_action(remotes_.at(name), "start"), model::kOcfOk),
        remotes_time_);
}

/// Without its connection's history, the scheduler would take a node for offline and recover it.
void Replica::restore_connections() {
  for (const auto& [name, node] : remotes_) {
    if (!node.owner.empty() && !cib::has_history(document_, node.owner, name)) {
      record_connection(name);
    }
  }
}

/// A connection holds no data, so it moves before its node is fenced. The connection of a guest
/// stays with its container, or with the connection of the container's host.
void Replica::hand_over_connections(const std::string& from) {
  std::vector<std::string> heirs;
  for (const auto& [id, member] : members_) {
    if (member.name != from && !member.leaving) {
      heirs.push_back(member.name);
    }
  }
  std::vector<std::string> moved;
  for (auto& [name, node] : remotes_) {
    if (node.owner == from && node.host != from && !heirs.empty()) {
      node.owner = heirs[fingerprint(node.container.empty() ? name : node.host) % heirs.size()];
      cib::forget_resource(document_, from, name);
      moved.push_back(name);
    }
  }
  for (const std::string& name : moved) {
    record_connection(name);
    changed_remotes_.insert(name);
  }
}

}  // namespace mainstay::controller

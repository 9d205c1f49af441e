// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/connections.h"

#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

/// An action on the connection's owner that no transition has requested.
DispatchedAction implied_action(const RemoteNode& node, Task::Kind task) {
  DispatchedAction action = node.start;
  action.key = "0:0:0:" + std::string(36, '0');
  action.task = task;
  action.node = node.owner;
  return action;
}

}  // namespace

OperationResult Connections::result_of(const DispatchedAction& action, int rc) {
  OperationResult result;
  result.action = action;
  result.call_id = static_cast<std::int64_t>(++calls_);
  result.rc = rc;
  result.watched = action.interval > Duration{0};
  return result;
}

void Connections::complete(const DispatchedAction& action, int rc, const std::string& reason) {
  results_.emplace_back(result_of(action, rc)).exit_reason = reason;
}

void Connections::fail(const RemoteNode& node) {
  const std::string reason = node.reason.empty() ? "the node does not respond" : node.reason;
  actions_.drop(node.stop);
  if (actions_.contains(node.start.key)) {
    complete(node.start, model::kOcfErrGeneric, reason);
  } else if (!node.owner.empty() && !node.monitor.key.empty()) {
    DispatchedAction monitor = node.monitor;
    monitor.node = node.owner;
    complete(monitor, model::kOcfErrGeneric, reason);
  }
}

void Connections::forgive(const std::string& name) {
  cib::clear_failures(cib_.document(), "", name, "", std::nullopt);
  cib::forget_resource(cib_.document(), "", name);
}

void Connections::end(const std::string& name, RemoteNode& node) {
  if (node.owner.empty()) {
    return;
  }
  actions_.drop(node.start.key);
  actions_.drop(node.stop);
  if (cib::has_history(cib_.document(), node.owner, name)) {
    complete(implied_action(node, Task::stop), model::kOcfOk);
  }
  node.owner.clear();
}

void Connections::record_start(const RemoteNode& node) {
  actions_.end(result_of(implied_action(node, Task::start), model::kOcfOk), time_);
}

void Connections::reset() {
  calls_ = 0;
  time_ = {};
}

}  // namespace mainstay::controller

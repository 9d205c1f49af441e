// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/remote_handler.h"

#include "core/cib/node_state.h"
#include "core/cib/unfencing.h"
#include "core/controller/remote/remote_policy.h"

namespace mainstay::controller {

void RemoteHandler::apply_connection_results(WallTime sent) {
  for (const OperationResult& result : parts_.replica.take_connection_results()) {
    parts_.actions.apply(sent, result);
  }
}

void RemoteHandler::apply(std::uint32_t from, WallTime sent, const RemoteConnected& message) {
  const Connection connection = parts_.replica.apply(message, node_.name_of(from), sent);
  if (connection != Connection::ignored && node_.remotes().tolerates_loss(message.node)) {
    parts_.dc.replan();  // It may have been absent or unseen.
  }
  if (connection == Connection::reset) {
    parts_.dc.await_probes(message.node);
  }
  // Its unfencing may have waited for this session. The report of that wait may arrive later.
  if (connection != Connection::ignored &&
      (!node_.replica().report().blocked.empty() || cib::uses_unfencing(node_.settings()))) {
    parts_.fencer.end_pauses();
    parts_.dc.replan();
  }
  if (from != node_.self().id) {
    return;
  }
  if (connection != Connection::ignored) {
    node_.note(LogLevel::info, "remote_connected", "connected to a remote node",
               {{"node", message.node}});
  }
  parts_.sessions.claimed(message, connection != Connection::ignored);
}

void RemoteHandler::apply(std::uint32_t from, const RemoteUnreachable& message) {
  if (parts_.replica.apply(message, node_.name_of(from)) && from == node_.self().id) {
    node_.note(message.fault == LinkFault::rejected ? LogLevel::warning : LogLevel::notice,
               "remote_unreachable", "this node has no connection to a remote node",
               {{"node", message.node}, {"reason", message.reason}});
  }
}

void RemoteHandler::apply(const RemoteLost& message) {
  if (!parts_.replica.apply(message)) {
    return;
  }
  if (!cib::is_absent(node_.cib(), message.node)) {
    node_.note(LogLevel::error, "remote_lost", "no cluster node can connect to a remote node",
               {{"node", message.node}});
  }
  parts_.dc.replan();
}

void RemoteHandler::apply(const RemoteReturned& message) {
  if (parts_.replica.apply(message)) {
    parts_.dc.replan();
  }
}

/// The content is checked again, because the actions in flight may have changed since.
void RemoteHandler::apply(std::uint32_t from, WallTime sent, const RemoteReport& message) {
  if (!parts_.replica.apply(message)) {
    return;
  }
  parts_.sessions.send(message.node, link::Acknowledge{message.number});
  const std::optional<Message> content =
      checked_report(node_.replica(), message.node, message.envelope);
  const Message* checked = content ? &*content : nullptr;
  if (const auto* result = std::get_if<OperationResult>(checked)) {
    const bool was_unfenced = result->action.task == Task::stop &&
                              node_.attributes().value(message.node, "#node-unfenced");
    parts_.actions.apply(sent, *result);
    if (was_unfenced && !node_.attributes().value(message.node, "#node-unfenced")) {
      parts_.dc.replan();
    }
  } else if (const auto* cancelled = std::get_if<OperationCancelled>(checked)) {
    parts_.actions.apply(*cancelled);
  } else if (const auto* attribute = std::get_if<NodeAttribute>(checked)) {
    parts_.attributes.apply(from, sent, *attribute);
  }
}

}  // namespace mainstay::controller

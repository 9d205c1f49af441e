// SPDX-License-Identifier: Apache-2.0
// Ordered messages about remote nodes. RemoteSessions and RemoteDeadlines do the work.
#include <algorithm>

#include "core/base/format.h"
#include "core/cib/node_state.h"
#include "core/controller/controller_state.h"
#include "core/controller/remote_policy.h"

namespace mainstay::controller {

void Controller::State::on(const LinkFrame& event) {
  remotes_.on(event);
}

void Controller::State::on(const LinkClosed& event) {
  remotes_.on(event);
}

/// A stalled daemon may have outdated actions, so it holds no sessions.
void Controller::State::review_remotes() {
  std::set<std::string> changed = replica_.take_changed_remotes();
  if (replica_.remotes().empty() && remote_presence_.empty()) {
    return;
  }
  // During a join round, this node may have quorum and the outdated state of its former partition.
  const bool is_current = synced() || remote_situation_.controls;
  RemoteSituation now;
  if (is<Solo>() || (is<InCluster>() && !behind_)) {
    now = {.session = session_,
           .controls = is<InCluster>() && is_current && controls_remotes(replica_, view_),
           .is_dc = !replica_.standing().empty() && replica_.standing().front() == self_.id,
           .standing = replica_.standing(),
           .lost = replica_.lost().size(),
           .configuration = replica_.config_digest()};
  }
  if (now != remote_situation_) {
    if (now.session != remote_situation_.session) {
      remotes_.close_all();
    }
    for (const auto& [name, presence] : remote_presence_) {
      changed.insert(name);
    }
    for (const auto& [name, node] : replica_.remotes()) {
      changed.insert(name);
    }
    remotes_.set_control(now.controls);
    remote_situation_ = now;
  }
  for (const std::string& name : changed) {
    remote_deadlines_.review(name, now.is_dc, now.controls);
    if (!now.session.empty()) {
      remotes_.review(name);
      note_presence(name);
    }
  }
  dc_.hold_starts(remote_deadlines_.is_any_uncertain());
  if (remotes_.has_links() && !std::exchange(beats_remotes_, true)) {
    arm(remote_heartbeat, link::kHeartbeat);
  }
}

/// Another partition may be waiting for the watchdogs of these nodes.
void Controller::State::beat_remotes() {
  beats_remotes_ = false;
  members_may_differ_ = std::exchange(have_remotes_arrived_, false) || members_may_differ_;
  if (remotes_.serves_watchdogs()) {
    on(Tick{});
  }
  if (!stale_) {
    emit(BeatLinks{});
  }
}

void Controller::State::note_presence(const std::string& name) {
  using model::observed::Presence;
  const RemoteNode* node = replica_.remote(name);
  Presence now = node != nullptr && node->is_active() && !node->life.empty() ? Presence::online
                                                                             : Presence::down;
  if (node != nullptr && node->state == RemoteNode::State::lost) {
    now = Presence::lost;
  }
  const auto [known, is_new] = remote_presence_.try_emplace(name, now);
  const Presence before = std::exchange(known->second, now);
  if ((before == Presence::online) != (now == Presence::online)) {
    emit(Happened{model::NodeEvent{{0, name}, now == Presence::online}});
  }
  if (node == nullptr) {
    remote_presence_.erase(known);
  }
  // An observation lists all nodes, so the arrivals of one second share one.
  have_remotes_arrived_ = have_remotes_arrived_ || is_new || before != now;
  members_may_differ_ = members_may_differ_ || (before != now && now != Presence::online);
  record_may_differ_ = record_may_differ_ || before != now;
}

void Controller::State::apply_connection_results(std::uint32_t from, WallTime sent) {
  for (const OperationResult& result : replica_.take_connection_results()) {
    act(from, sent, result);
  }
}

void Controller::State::act(std::uint32_t from, WallTime sent, const RemoteConnected& message) {
  const Replica::Connection connection = replica_.apply(message, name_of(from), sent);
  if (connection != Replica::Connection::ignored && tolerates_loss(replica_, message.node)) {
    dc_.replan();  // It may have been absent or unseen.
  }
  if (connection == Replica::Connection::reset) {
    dc_.await_probes(message.node);
  }
  if (connection != Replica::Connection::ignored && !replica_.report().blocked.empty()) {
    fencer_.end_pauses();  // Its unfencing may have waited for this session.
    dc_.replan();
  }
  if (from != self_.id) {
    return;
  }
  if (connection != Replica::Connection::ignored) {
    note(LogLevel::info, "remote_connected", "connected to a remote node",
         {{"node", message.node}});
  }
  remotes_.claimed(message, connection != Replica::Connection::ignored);
}

void Controller::State::act(std::uint32_t from, WallTime, const RemoteUnreachable& message) {
  if (replica_.apply(message, name_of(from)) && from == self_.id) {
    note(message.fault == LinkFault::rejected ? LogLevel::warning : LogLevel::notice,
         "remote_unreachable", "this node has no connection to a remote node",
         {{"node", message.node}, {"reason", message.reason}});
  }
}

void Controller::State::act(std::uint32_t, WallTime, const RemoteLost& message) {
  if (!replica_.apply(message)) {
    return;
  }
  if (!cib::is_absent(cib(), message.node)) {
    note(LogLevel::error, "remote_lost", "no cluster node can connect to a remote node",
         {{"node", message.node}});
  }
  dc_.replan();
}

void Controller::State::act(std::uint32_t, WallTime, const RemoteReturned& message) {
  if (replica_.apply(message)) {
    dc_.replan();
  }
}

/// The content is checked again, because the actions in flight may have changed since.
void Controller::State::act(std::uint32_t from, WallTime sent, const RemoteReport& message) {
  if (!replica_.apply(message)) {
    return;
  }
  remotes_.send(message.node, link::Acknowledge{message.number});
  const std::optional<Message> content = checked_report(replica_, message.node, message.envelope);
  const Message* checked = content ? &*content : nullptr;
  if (const auto* result = std::get_if<OperationResult>(checked)) {
    const bool was_unfenced =
        result->action.task == "stop" && replica_.attribute(message.node, "#node-unfenced");
    act(from, sent, *result);
    if (was_unfenced && !replica_.attribute(message.node, "#node-unfenced")) {
      dc_.replan();
    }
  } else if (const auto* cancelled = std::get_if<OperationCancelled>(checked)) {
    act(from, sent, *cancelled);
  } else if (const auto* attribute = std::get_if<NodeAttribute>(checked)) {
    act(from, sent, *attribute);
  }
}

/// An earlier release would run Pacemaker's script for the connection, and fence the node.
Status Controller::State::check_new_remotes(
    const std::function<Result<cib::Document>()>& changed) const {
  if (replica_.supports(Feature::remote_nodes)) {
    return Done{};
  }
  const Result<cib::Document> after = changed();
  std::vector<std::string> old;
  for (const auto& [id, level] : member_levels_) {
    if (!supports(level, Feature::remote_nodes)) {
      old.push_back(name_of(id));
    }
  }
  for (const auto& [name, definition] :
       after ? cib::remote_definitions(*after) : cib::RemoteDefinitions{}) {
    if (!replica_.remote_definitions().contains(name)) {
      return fail(Errc::unsupported,
                  formatted("cannot add {}: remote nodes, guest nodes and bundles require this "
                            "release on all nodes. Upgrade {} first",
                            name, join(old, ", ")));
    }
  }
  return Done{};
}

}  // namespace mainstay::controller

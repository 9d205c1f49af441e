// SPDX-License-Identifier: Apache-2.0
#include "core/controller/context/history.h"

namespace mainstay::controller {

void History::add(model::observed::Observation observation) {
  if (observed_members_) {
    node_.emit(Observed{std::move(observation), node_.replica().position()});
  }
}

model::observed::Presence History::presence_of(const model::Node& node) const {
  if (node_.nodes().down().contains(node.id)) {
    return Presence::down;
  }
  if (node_.nodes().members().contains(node.id)) {
    return node_.attributes().value(node.name, "shutdown") ? Presence::leaving : Presence::online;
  }
  return node_.nodes().lost().contains(node.id) ? Presence::without_daemon : Presence::lost;
}

/// The membership is read from the replica, so all members record it at the same position.
void History::record_progress() {
  if (!node_.is<InCluster>()) {
    add(model::observed::Detached{});
    observed_members_.reset();
    return;
  }
  const QuorumInfo& quorum_info = node_.nodes().quorum_info();
  if (!quorum_info.configured.empty() && std::exchange(members_may_differ_, false)) {
    model::observed::Membership members{.nodes = remote_presence_, .quorate = quorum_info.quorate};
    for (const model::Node& node : quorum_info.configured) {
      members.nodes[node.name] = presence_of(node);
    }
    if (members != observed_members_) {
      observed_members_ = members;
      add(std::move(members));
    }
  }
  if (node_.is_idle() &&
      std::exchange(observed_idle_, node_.replica().position()) != node_.replica().position()) {
    add(model::observed::Idle{});
  }
}

void History::record_withdrawals(const RunActions& run) {
  for (const DispatchedAction& action : run.actions) {
    if (is_withdrawal(action.task) && node_.in_flight().contains(action.key)) {
      const auto reason = run.reasons.find(action.key);
      add(model::observed::Withdrawal{action.resource, action.node, action.task.name(),
                                      reason == run.reasons.end() ? "" : reason->second});
    }
  }
}

bool History::note_presence(const std::string& name) {
  const RemoteNode* node = node_.remotes().find(name);
  Presence now = node != nullptr && node->is_active() && !node->life.empty() ? Presence::online
                                                                             : Presence::down;
  if (node != nullptr && node->is<remote_state::Lost>()) {
    now = Presence::lost;
  }
  const auto [known, is_new] = remote_presence_.try_emplace(name, now);
  const Presence before = std::exchange(known->second, now);
  if ((before == Presence::online) != (now == Presence::online)) {
    node_.emit(PublishEvent{model::NodeEvent{{0, name}, now == Presence::online}});
  }
  if (node == nullptr) {
    remote_presence_.erase(known);
  }
  have_remotes_arrived_ = have_remotes_arrived_ || is_new || before != now;
  members_may_differ_ = members_may_differ_ || (before != now && now != Presence::online);
  return before != now;
}

}  // namespace mainstay::controller

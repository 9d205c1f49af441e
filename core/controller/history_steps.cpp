// SPDX-License-Identifier: Apache-2.0
// What this member observes for the history of the cluster. Nothing here affects a decision.
#include <utility>

#include "core/controller/controller_state.h"

namespace mainstay::controller {

void Controller::State::add_to_history(model::observed::Observation observation) {
  if (observed_members_) {
    emit(Observed{std::move(observation), replica_.position()});
  }
}

model::observed::Presence Controller::State::presence_of(const model::Node& node) const {
  using model::observed::Presence;
  if (replica_.down().contains(node.id)) {
    return Presence::down;
  }
  if (replica_.members().contains(node.id)) {
    return replica_.attribute(node.name, "shutdown") ? Presence::leaving : Presence::online;
  }
  return replica_.lost().contains(node.id) ? Presence::without_daemon : Presence::lost;
}

/// The membership is read from the replica, so all members record it at the same position.
void Controller::State::record_progress() {
  if (!is<InCluster>()) {
    add_to_history(model::observed::Detached{});
    observed_members_.reset();
    return;
  }
  const Facts& facts = replica_.facts();
  if (!facts.configured.empty() && std::exchange(members_may_differ_, false)) {
    model::observed::Membership members{.nodes = remote_presence_, .quorate = facts.quorate};
    for (const model::Node& node : facts.configured) {
      members.nodes[node.name] = presence_of(node);
    }
    if (members != observed_members_) {
      observed_members_ = members;
      add_to_history(std::move(members));
    }
  }
  if (is_idle() && std::exchange(observed_idle_, replica_.position()) != replica_.position()) {
    add_to_history(model::observed::Idle{});
  }
}

void Controller::State::record_withdrawals(const RunActions& run) {
  for (const OrderedAction& action : run.actions) {
    if (is_withdrawal(action.task) && replica_.in_flight().contains(action.key)) {
      const auto reason = run.reasons.find(action.key);
      add_to_history(
          model::observed::Withdrawal{action.resource, action.node, action.task,
                                      reason == run.reasons.end() ? "" : reason->second});
    }
  }
}

}  // namespace mainstay::controller

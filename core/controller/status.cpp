// SPDX-License-Identifier: Apache-2.0
// The controller's status for clients, and its violated invariants.
#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/cib/saved_configurations.h"
#include "core/controller/controller_state.h"
#include "core/controller/remote/remote_policy.h"
#include "core/model/agent_details.h"

namespace mainstay::controller {
namespace {

/// The values that wait for their dampening to end.
model::PrivateAttributes dampened_attributes(const Replica& replica) {
  model::PrivateAttributes attributes;
  for (const auto& [name, held] : replica.attributes().dampened()) {
    for (const auto& [node, value] : held.values) {
      if (value) {
        attributes[node][name] = cib::counted_value(*value, replica.attributes().value(node, name));
      }
    }
  }
  return attributes;
}

bool is_connected(const Context& node) {
  return node.is<Joining>() || node.is<Receiving>() || node.is<InCluster>();
}

}  // namespace

ClusterInfo Controller::State::info() const {
  ClusterInfo info;
  info.self = node_.self();
  info.connected = is_connected(node_);
  info.synced = node_.is<InCluster>();
  info.level = node_.replica().level();
  info.has_had_quorum = node_.replica().configurations().accepted().ring > 0;
  info.may_restart = authority_.may_restart();
  info.view = node_.view();
  info.view.quorate = node_.view().quorate && authority_.silent_hosts().empty();
  if (info.synced) {  // The clients then report such a node as one without a daemon.
    std::erase_if(info.view.members, [this](const model::Member& member) {
      return node_.place().too_old().contains(member.id);
    });
    for (const std::uint32_t id : node_.place().too_old()) {
      info.too_old.push_back(node_.name_of(id));
    }
  }
  const auto name = [this](auto& nodes) {
    for (model::Node& node : nodes) {
      node.name = node_.name_of(node.id);
    }
  };
  name(info.view.members);
  name(info.view.hosts);
  name(info.view.configured);
  if (node_.synced() && !node_.nodes().seniority().empty()) {
    info.dc = node_.name_of(node_.nodes().seniority().front());
  }
  info.idle = node_.is_idle();
  for (const auto& [key, action] : node_.in_flight()) {
    if (!awaits_start(action, node_.in_flight())) {
      info.in_flight.push_back(describe(action));
    }
  }
  for (const auto& [target, fencing] : node_.fencings().running()) {
    info.fencings.push_back(fencing);
    info.in_flight.push_back("fence " + target);
  }
  info.past_fencings = node_.fencings().past();
  info.blocked = node_.replica().report().blocked;
  info.waiting = node_.replica().report().waiting;
  if (const auto* local_shutdown = place_.in<LocalShutdown>();
      local_shutdown != nullptr && local_shutdown->missed) {
    info.blocked.push_back(departure_.condition());
  }
  info.notices = notices();
  info.defers_messages = inbox_.has_deferred();
  if (info.defers_messages) {
    info.blocked.emplace_back(
        "this node applies the latest changes when the scheduler has computed the next transition");
  }
  info.stale = contact_.is_stale();
  info.private_attributes = node_.attributes().private_values();
  info.dampened_attributes = dampened_attributes(node_.replica());
  return info;
}

LocalActivity Controller::State::local_activity() const {
  LocalActivity local{.node = node_.self().name,
                      .is_synced = node_.is<InCluster>(),
                      .is_cut_off = !is_connected(node_) || contact_.is_stale(),
                      .has_quorum = node_.view().quorate};
  for (const auto& [key, action] : node_.in_flight()) {
    if (changes_state(action.task)) {
      local.running[{action.node, action.resource}] = action.task;
    }
  }
  const model::PrivateAttributes& reports = node_.attributes().private_values();
  for (const auto& [node, attributes] : reports) {
    for (const auto& [resource, details] : model::details_on(reports, node)) {
      if (details.is_unfit()) {
        local.broken.emplace(node, resource);
      }
    }
  }
  return local;
}

std::vector<std::string> Controller::State::notices() const {
  std::vector<std::string> all;
  const auto append = [&all](std::vector<std::string> more) {
    std::ranges::move(more, std::back_inserter(all));
  };
  if (contact_.is_stale()) {
    all.push_back(contact_.stale_notice());
  }
  append(storage_.failures());
  append(records_.notices());
  for (const auto& [id, member] : node_.nodes().members()) {
    if (node_.attributes().value(member.name, "shutdown")) {
      all.push_back(member.name + " is shutting down and is waiting for " +
                    departure_.waits_for(member.name));
    }
    if (const auto offset = std::chrono::round<std::chrono::seconds>(node_.clocks().offset(id));
        offset.count() != 0) {
      all.push_back(formatted(
          "the clock of {} is {} s {} this node's clock. Check time synchronization", member.name,
          std::chrono::abs(offset).count(), offset.count() > 0 ? "ahead of" : "behind"));
    }
  }
  append(remote_notices(replica_));
  append(join_.notices());
  append(authority_.notices());
  for (const auto& [node, path] : replica_.configurations().saved()) {
    all.push_back(formatted(
        "two configurations have diverged, and the one that is not in use was saved on {0} as {1}. "
        "Compare it there with `mainstay plan --cib {1}`. `mainstay cib push --force {1}` would "
        "replace the cluster's configuration, including all newer changes. To dismiss this notice, "
        "run `mainstay node attribute {0} {2}=`",
        node, path, cib::kSavedConfiguration));
  }
  append(storage_.delays());
  return all;
}

void Controller::State::check(Invariants& invariants) {
  if (node_.is<Terminated>()) {
    return;
  }
  replica_.check(invariants);
  // A compacted CIB has not changed, and reading it would build its tree.
  if (!node_.cib().is_at_rest() &&
      std::exchange(checked_position_, replica_.position()) != replica_.position()) {
    node_.nodes().check_against_cib(invariants);
  }
  local_.check(invariants);
  contact_.check(invariants);
  clients_.check(invariants);
  fencer_.check(invariants);
  storage_.check(invariants);
  join_.check(invariants);
  dc_.check(invariants);
  sessions_.check(invariants);

  // A node that has missed a ring learns only at the end of the round that its replica is outdated.
  const auto* cluster = place_.in<InCluster>();
  invariants.require((cluster != nullptr && cluster->admission) ||
                         replica_.report().position <= replica_.position(),
                     "the DC reports on a past position");

  const std::map<std::uint32_t, Member>& members = node_.nodes().members();
  const auto self = members.find(node_.self().id);
  if (node_.is<InCluster>() || node_.is<LocalShutdown>()) {
    invariants.require(self != members.end() && self->second.session == node_.session(),
                       "a node that has the cluster's state is a member of it");
  } else {
    invariants.require(members.empty(), "a node without the cluster's state knows no members");
  }
  for (const auto& [id, member] : members) {
    invariants.require(std::ranges::count(node_.view().members, id, &model::Member::id) == 1,
                       "a member is in corosync's view", member.name);
  }
  invariants.require(dc_.is_leading() == node_.is_dc(),
                     "the most senior member plans, and no other");
  invariants.require(!node_.is<LocalShutdown>() || departure_.is_leaving(),
                     "a node that is alone stops its resources");
}

}  // namespace mainstay::controller

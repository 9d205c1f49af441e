// SPDX-License-Identifier: Apache-2.0
// The states of remote nodes in the replica. core/remote/README.md has the transitions.
#include <algorithm>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/controller/remote_policy.h"
#include "core/controller/replica.h"

namespace mainstay::controller {

using RemoteState = RemoteNode::State;
using RemoteKind = cib::RemoteDefinition::Kind;

const RemoteNode* Replica::remote(const std::string& name) const {
  const auto found = remotes_.find(name);
  return found == remotes_.end() ? nullptr : &found->second;
}

RemoteNode* Replica::remote_in_round(const std::string& name, std::uint64_t round) {
  const auto found = remotes_.find(name);
  return found == remotes_.end() || found->second.round != round ? nullptr : &found->second;
}

/// A resource that has the name of a cluster node must never change that node's state.
bool Replica::is_remote(const std::string& name) const {
  const auto has_name = [&](const model::Node& node) { return node.name == name; };
  return remotes_.contains(name) ||
         (supports(Feature::remote_nodes) &&
          cib::find_definition(remote_definitions_, name) != nullptr && !is_present(name) &&
          std::ranges::none_of(facts_.configured, has_name));
}

bool Replica::is_guest(const std::string& name) const {
  const cib::RemoteDefinition* definition = cib::find_definition(remote_definitions_, name);
  return definition != nullptr && definition->kind != RemoteKind::remote && is_remote(name);
}

bool Replica::is_present(const std::string& name) const {
  return find_member(name) != nullptr ||
         std::ranges::any_of(lost_, [&](const auto& entry) { return entry.second.name == name; });
}

bool Replica::is_being_fenced(const std::string& name) const {
  const auto found = fencings_.find(name);
  return found != fencings_.end() && found->second.action != "on";
}

std::map<std::string, std::string> Replica::idle_remotes() const {
  std::map<std::string, std::string> names;
  for (const auto& [name, node] : remotes_) {
    if (node.is_clean && !node.is_active()) {
      names[name] = node.was_fenced ? node.boot : "";
    }
  }
  return names;
}

void Replica::set_state(const std::string& name, RemoteState state) {
  RemoteNode& node = remotes_[name];
  node.state = state;
  node.round = ++position_;
  node.holder.clear();
  node.faults.clear();
  node.is_uncertain = node.was_silent = false;
  changed_remotes_.insert(name);
  std::string_view mark = node.is_active() && !node.is_clean ? cib::kRemoteActive : "";
  if (state == RemoteState::lost || state == RemoteState::down) {
    mark = state == RemoteState::lost ? cib::kRemoteLost : cib::kRemoteDown;
  }
  cib::update_remote_state(document_, name, mark, node.was_fenced);
}

/// Another partition may have had a session meanwhile.
bool Replica::continues_history(const RemoteNode& node, const Welcome& welcome) const {
  const auto is_known = [&](const auto& action) {
    const auto& [key, report] = action;
    return (report != 0 && report <= node.applied) || in_flight_.contains(key);
  };
  return !node.history.empty() && node.history == welcome.history &&
         welcome.acknowledged <= node.applied && std::ranges::all_of(welcome.actions, is_known);
}

/// Their results will never be applied, so the next session must begin with probes.
bool Replica::drop_actions(const std::string& name) {
  remotes_[name].history.clear();
  const bool had_actions = has_actions(name);
  abandon_actions(name);
  return had_actions;
}

Replica::Connection Replica::apply(const RemoteConnected& connected, const std::string& from,
                                   WallTime sent) {
  const std::string& name = connected.node;
  const Welcome& welcome = connected.welcome;
  const auto found = remotes_.find(name);
  if (found == remotes_.end() || is_being_fenced(name)) {
    return Connection::ignored;
  }
  RemoteNode& node = found->second;
  const bool was_lost = node.state == RemoteState::lost && node.container.empty();
  if ((!node.is_active() && !was_lost) ||
      (node.life == welcome.life && node.session >= welcome.session)) {
    return Connection::ignored;
  }
  remotes_time_ = sent;
  bool is_reset = false;
  if (!continues_history(node, welcome)) {
    is_reset = drop_actions(name) || !node.life.empty() || was_lost;
    is_reset = is_reset || (supports(Feature::lasting_evidence) && !welcome.started.empty());
    renew_remote_history(name, welcome);
    node.history = formatted("{}/{}", welcome.life, welcome.session);
    node.applied = 0;
  }
  node.may_have_survived = welcome.runs_resources && (node.life.empty() || node.may_have_survived);
  node.boot = welcome.boot;
  node.life = welcome.life;
  node.session = welcome.session;
  node.is_clean = node.is_new = node.was_fenced = false;
  node.reason.clear();
  set_state(name, RemoteState::connected);
  node.holder = from;
  if (was_lost) {
    forgive_connection(name);
    node.owner = from;
    record_connection(name);
  } else if (in_flight_.contains(node.start.key)) {
    complete(node.start, model::kOcfOk);
  }
  if (is_reset) {
    in_flight_.erase(std::exchange(node.stop, {}));  // The probes come first.
  }
  // The connection of a guest can stop without a session. Its daemon then still awaits the release.
  if (supports(Feature::lasting_evidence) && node.owner.empty() && attribute(name, "shutdown") &&
      !has_actions(name) && !cib::may_run_resources(document_, name, evidence())) {
    take_remote_as_down(name, false);
  }
  stop_connection_if_due(name);
  return is_reset ? Connection::reset : Connection::continued;
}

/// The attributes survive a restart of the daemon, as on a cluster node.
void Replica::renew_remote_history(const std::string& name, const Welcome& welcome) {
  const RemoteNode& node = remotes_.at(name);
  std::map<std::string, std::string> attributes;
  if (node.life.empty() || node.boot == welcome.boot) {
    attributes = cib::transient_attributes(document_, name);
    attributes.erase("shutdown");
  } else {
    forget_attributes(name);
  }
  renew_history(name, welcome.started);
  for (const auto& [attribute, value] : attributes) {
    cib::set_transient_attribute(document_, name, attribute, value);
  }
}

bool Replica::apply(const RemoteUnreachable& unreachable, const std::string& from) {
  RemoteNode* node = remote_in_round(unreachable.node, unreachable.round);
  if (node == nullptr) {
    return false;
  }
  if (node->holder == from) {
    set_state(unreachable.node, RemoteState::searching);
    node->was_silent = unreachable.fault == LinkFault::silent;
  }
  node->faults[from] = unreachable.fault;
  node->reason = unreachable.reason;
  changed_remotes_.insert(unreachable.node);
  stop_connection_if_due(unreachable.node);
  return true;
}

bool Replica::apply(const RemoteLost& lost) {
  RemoteNode* node = remote_in_round(lost.node, lost.round);
  if (node == nullptr || node->state != RemoteState::searching) {
    return false;
  }
  if (supports(Feature::absent_nodes) && can_become_absent(*this, lost.node)) {
    take_as_absent(lost.node);
    changed_remotes_.insert(lost.node);
    return true;
  }
  // A failed connection would restart a machine whose daemon may not be set up yet.
  if (node->is_new && !node->container.empty()) {
    take_remote_as_down(lost.node, false);
    return true;
  }
  fail_connection(lost.node);
  if (node->container.empty() && (node->is_clean || !cib::is_fencing_enabled(document_))) {
    take_remote_as_down(lost.node, node->was_fenced);
    return true;
  }
  drop_actions(lost.node);
  node->is_clean = false;
  set_state(lost.node, RemoteState::lost);
  if (node->container.empty()) {
    end_connection(lost.node);
  }
  return true;
}

bool Replica::apply(const RemoteReturned& returned) {
  const RemoteNode* node = remote_in_round(returned.node, returned.round);
  if (node == nullptr || node->state != RemoteState::down) {
    return false;
  }
  forgive_connection(returned.node);
  set_state(returned.node, RemoteState::stopped);
  return true;
}

bool Replica::apply(const RemoteReport& report) {
  RemoteNode* node = remote_in_round(report.node, report.round);
  if (node == nullptr || report.number != node->applied + 1) {
    return false;
  }
  node->applied = report.number;
  return true;
}

void Replica::take_remote_as_down(const std::string& name, bool was_fenced) {
  clear_remote(name);
  RemoteNode& node = remotes_.at(name);
  node.was_fenced = was_fenced;
  // Only a start has the address at which to look for the node.
  set_state(name, node.start.key.empty() ? RemoteState::stopped : RemoteState::down);
  end_guests(name);
  forget_if_unconfigured(name);
}

/// The node runs nothing.
void Replica::clear_remote(const std::string& name) {
  drop_actions(name);
  forget_attributes(name);
  forget_history(name);
  end_connection(name);
  remotes_.at(name).is_clean = true;
  remotes_.at(name).life.clear();
}

bool Replica::has_actions(const std::string& node) const {
  return std::ranges::any_of(in_flight_,
                             [&](const auto& entry) { return entry.second.node == node; });
}

/// Its unfencing was skipped, and is due when the node runs nothing.
void Replica::follow_survivor(const OperationResult& result) {
  const std::string& name = result.action.node;
  const auto found = remotes_.find(name);
  if (found == remotes_.end() || !found->second.may_have_survived) {
    return;
  }
  if (result.action.task == "stop" && !has_actions(name) &&
      !cib::may_run_resources(document_, name, evidence())) {
    cib::set_transient_attribute(document_, name, "#node-unfenced", std::nullopt);
  }
  found->second.may_have_survived = attribute(name, "#node-unfenced").has_value();
}

void Replica::follow_container(const OperationResult& result) {
  const OrderedAction& action = result.action;
  const auto guest = guests_.find(action.resource);
  if (guest == guests_.end()) {
    return;
  }
  if (action.interval > Duration{0} && !is_expected(result, model::kOcfOk) &&
      in_flight_.contains(remotes_.at(guest->second).start.key)) {
    end_connection(guest->second);  // The container's recovery must not wait for the start timeout.
  }
  std::string& host = remotes_.at(guest->second).host;
  const bool is_there = cib::may_run_resource(document_, action.node, action.resource, evidence());
  if (is_there && (action.task == "migrate_from" || host.empty())) {
    host = action.node;
  } else if (!is_there && host == action.node) {
    relocate_guest(action.resource);
  }
}

void Replica::end_guests(const std::string& host) {
  for (const auto& [container, name] : std::map(guests_)) {
    if (remotes_.at(name).host == host) {
      relocate_guest(container);
    }
  }
}

/// The container is not on its host. A live migration may have brought it to another node.
void Replica::relocate_guest(const std::string& container) {
  const std::string name = guests_.at(container);
  remotes_.at(name).host = cib::node_that_may_run(document_, container, evidence());
  changed_remotes_.insert(name);
  if (remotes_.at(name).host.empty()) {
    end_guest(container);
  }
}

/// The end of its container fences a guest.
void Replica::end_guest(const std::string& container) {
  const auto guest = guests_.extract(container);
  if (!guest) {
    return;
  }
  const std::string& name = guest.mapped();
  clear_remote(name);
  remotes_.at(name).container.clear();
  set_state(name, RemoteState::stopped);
  if (!remote_definitions_.contains(name)) {  // It was removed, or its bundle may have shrunk.
    forget_remote(name);
  }
}

void Replica::lose_holder(const Member& member) {
  for (auto& [name, node] : remotes_) {
    if (node.holder == member.name) {
      set_state(name, RemoteState::searching);
      node.is_uncertain = !member.leaving;
      node.reason = member.name + " had the connection and left the cluster";
    }
  }
}

void Replica::add_idle_remote(const std::string& name, const std::string& fenced_boot) {
  if (is_remote(name) && !remotes_.contains(name)) {
    remotes_[name] = {
        .boot = fenced_boot, .is_clean = true, .is_new = true, .was_fenced = !fenced_boot.empty()};
    set_state(name, RemoteState::stopped);
  }
}

void Replica::learn_of_idle_remotes(const std::map<std::string, std::string>& nodes) {
  for (const auto& [name, fenced_boot] : nodes) {
    add_idle_remote(name, fenced_boot);
  }
}

void Replica::forget_remote(const std::string& name) {
  changed_remotes_.insert(name);
  forget_attributes(name);
  cib::remove_node_state(document_, name);
  guests_.erase(remotes_.at(name).container);
  remotes_.erase(name);
}

/// Another cluster may have used them since.
void Replica::forget_remotes() {
  while (!remotes_.empty()) {
    const std::string name = remotes_.begin()->first;
    cib::forget_resource(document_, "", name);
    forget_remote(name);
  }
  connection_calls_ = 0;
  remotes_time_ = {};
}

void Replica::forget_if_unconfigured(const std::string& name) {
  const RemoteNode& node = remotes_.at(name);
  const bool is_unused = node.state == RemoteState::stopped || node.state == RemoteState::down;
  if (is_unused && cib::find_definition(remote_definitions_, name) == nullptr) {
    forget_remote(name);
  }
}

/// A node that is added to a running cluster has never run anything in it. A replaced configuration
/// may come from a cluster that has used the node.
void Replica::reconfigure_remotes(bool are_new_ones_clean) {
  const cib::RemoteDefinitions before =
      std::exchange(remote_definitions_, cib::remote_definitions(document_));
  for (const auto& [name, definition] : remote_definitions_) {
    const auto known = before.find(name);
    const RemoteNode* node = remote(name);
    if (known == before.end() && definition.kind != RemoteKind::bundle && are_new_ones_clean) {
      add_idle_remote(name);
    } else if (node != nullptr && known != before.end() &&
               known->second.settings != definition.settings) {
      apply(RemoteReturned{name, node->round});  // The address may have been corrected.
    }
  }
  for (const auto& [name, definition] : before) {
    if (remotes_.contains(name)) {
      forget_if_unconfigured(name);
    }
  }
}

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/remote_nodes.h"

#include <algorithm>
#include <iterator>

#include "core/base/format.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/cib/value_kind.h"
#include "core/controller/replica/operation_records.h"
#include "core/fencing/device.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {

using remote_state::Connected, remote_state::Down, remote_state::Lost, remote_state::Searching,
    remote_state::Stopped;
using RemoteKind = cib::RemoteDefinition::Kind;
using Resources = RemoteNode::Resources;

RemoteNodes::RemoteNodes(ReplicatedCib& cib, Parts parts)
    : cib_(cib),
      parts_(parts),
      connections_(cib, parts.actions),
      definitions_(cib::remote_definitions(cib.document())) {}

const RemoteNode* RemoteNodes::find(const std::string& name) const {
  const auto found = all_.find(name);
  return found == all_.end() ? nullptr : &found->second;
}

RemoteNode* RemoteNodes::find_in_round(const std::string& name, std::uint64_t round) {
  const auto found = all_.find(name);
  return found == all_.end() || found->second.round != round ? nullptr : &found->second;
}

/// A resource that has the name of a cluster node must never change that node's state.
bool RemoteNodes::is_remote(const std::string& name) const {
  const auto has_name = [&](const model::Node& node) { return node.name == name; };
  return all_.contains(name) ||
         (cib::find_definition(definitions_, name) != nullptr && !parts_.nodes.is_present(name) &&
          std::ranges::none_of(parts_.nodes.quorum_info().configured, has_name));
}

bool RemoteNodes::is_guest(const std::string& name) const {
  const cib::RemoteDefinition* definition = cib::find_definition(definitions_, name);
  return definition != nullptr && definition->kind != RemoteKind::remote && is_remote(name);
}

std::map<std::string, std::string> RemoteNodes::idle() const {
  std::map<std::string, std::string> names;
  for (const auto& [name, node] : all_) {
    if (node.is_clean() && !node.is_active()) {
      names[name] = node.was_fenced ? node.boot : "";
    }
  }
  return names;
}

RemoteFailures RemoteNodes::failures() const {
  RemoteFailures found = inherited_;
  if (all_.empty()) {
    return found;
  }
  for (auto& [name, counts] : cib::failure_attributes(cib_.document())) {
    if (const RemoteNode* node = find(name); node != nullptr && !node->life.empty()) {
      found[name] = {node->boot, std::move(counts), cib::counted_failures(cib_.document(), name)};
    }
  }
  return found;
}

bool RemoteNodes::is_unmanaged(const std::string& name) const {
  const cib::RemoteDefinition* definition = cib::find_definition(definitions_, name);
  const std::string maintenance = parts_.attributes.value(name, "maintenance").value_or("");
  const cib::Settings settings = cib_.settings();
  return (definition != nullptr && settings.is_unmanaged(*definition)) ||
         settings.is_in_maintenance(name) || cib::parse_boolean(maintenance).value_or(false);
}

bool RemoteNodes::tolerates_loss(const std::string& name) const {
  const std::string& on_fail = all_.at(name).monitor.on_fail;
  return is_unmanaged(name) || on_fail == "ignore" || on_fail == "block";
}

bool RemoteNodes::can_become_absent(const std::string& name) const {
  const RemoteNode& node = all_.at(name);
  return tolerates_loss(name) && !node.life.empty() && !parts_.actions.contains(node.start.key) &&
         !parts_.actions.contains(node.stop);
}

bool RemoteNodes::may_run_resources(const std::string& name) const {
  return cib::may_run_resources(cib_.document(), name);
}

// Sessions

void RemoteNodes::set_state(const std::string& name, RemoteState state) {
  RemoteNode& node = all_[name];
  node.state = std::move(state);
  node.round = cib_.advance();
  node.faults.clear();
  changed_.insert(name);
  std::string_view mark = node.is_active() && !node.is_clean() ? cib::kRemoteActive : "";
  if (node.is<Lost>() || node.is<Down>()) {
    mark = node.is<Lost>() ? cib::kRemoteLost : cib::kRemoteDown;
  }
  cib::update_remote_state(cib_.document(), name, mark, node.was_fenced);
}

/// Another partition may have had a session meanwhile.
bool RemoteNodes::continues_history(const RemoteNode& node, const Welcome& welcome) const {
  const auto is_known = [&](const auto& action) {
    const auto& [key, report] = action;
    return (report != 0 && report <= node.applied) || parts_.actions.contains(key);
  };
  return !node.history.empty() && node.history == welcome.history &&
         welcome.acknowledged <= node.applied && std::ranges::all_of(welcome.actions, is_known);
}

/// Their results will never be applied, so the next session must begin with probes.
bool RemoteNodes::drop_actions(const std::string& name) {
  all_[name].history.clear();
  const bool had_actions = parts_.actions.has_any_on(name);
  parts_.actions.abandon_all_on(name);
  return had_actions;
}

Connection RemoteNodes::apply(const RemoteConnected& connected, const std::string& from,
                              WallTime sent) {
  const std::string& name = connected.node;
  const Welcome& welcome = connected.welcome;
  const auto found = all_.find(name);
  if (found == all_.end()) {
    return Connection::ignored;
  }
  RemoteNode& node = found->second;
  const bool was_lost = node.is<Lost>() && node.container.empty();
  if ((!node.is_active() && !was_lost) ||
      (node.life == welcome.life && node.session >= welcome.session)) {
    return Connection::ignored;
  }
  connections_.set_time(sent);
  bool is_reset = false;
  // The probes replace what the cluster has assumed of an unreachable node.
  const bool has_assumed = cib::forget_unanswered(cib_.document(), name);
  if (has_assumed || !continues_history(node, welcome)) {
    is_reset = drop_actions(name) || !node.life.empty() || was_lost;
    is_reset = is_reset || (!welcome.started.empty());
    renew_history(name, welcome);
    node.history = formatted("{}/{}", welcome.life, welcome.session);
    node.applied = 0;
  }
  node.may_have_survived = welcome.runs_resources && (node.life.empty() || node.may_have_survived);
  node.boot = welcome.boot;
  node.life = welcome.life;
  node.session = welcome.session;
  node.resources = Resources::possible;
  node.was_fenced = false;
  node.reason.clear();
  set_state(name, Connected{from});
  if (was_lost) {
    connections_.forgive(name);
    node.owner = from;
    connections_.record_start(node);
  } else if (parts_.actions.contains(node.start.key)) {
    connections_.complete(node.start, model::kOcfOk);
  }
  if (is_reset) {
    parts_.actions.drop(std::exchange(node.stop, {}));  // The probes come first.
  }
  // The connection of a guest can stop without a session. Its daemon then still awaits the release.
  if (node.owner.empty() && parts_.attributes.value(name, "shutdown") &&
      !parts_.actions.has_any_on(name) && !may_run_resources(name)) {
    take_as_down(name, false);
  }
  stop_connection_if_due(name);
  return is_reset ? Connection::reset : Connection::continued;
}

/// The attributes and failures survive a restart of the daemon, as on a cluster node.
void RemoteNodes::renew_history(const std::string& name, const Welcome& welcome) {
  const RemoteNode& node = all_.at(name);
  std::map<std::string, std::string> attributes;
  if (node.life.empty() || node.boot == welcome.boot) {
    attributes = cib::transient_attributes(cib_.document(), name);
    attributes.erase("shutdown");
  } else {
    forget_attributes(name);
  }
  const auto inherited = inherited_.extract(name);
  if (inherited && inherited.mapped().boot == welcome.boot) {
    attributes.merge(inherited.mapped().counts);
    parts_.evidence.continue_history(name, welcome.started, &inherited.mapped().entries);
  } else if (!node.life.empty() && node.boot == welcome.boot && !node.was_fenced) {
    parts_.evidence.continue_history(name, welcome.started);
  } else {
    parts_.evidence.renew_history(name, welcome.started);
  }
  for (const auto& [attribute, value] : attributes) {
    cib::set_transient_attribute(cib_.document(), name, attribute, value);
  }
}

void RemoteNodes::forget_attributes(const std::string& name) {
  parts_.attributes.forget(name);
  parts_.attributes.renew_foreign_values(name, false);
}

bool RemoteNodes::apply(const RemoteUnreachable& unreachable, const std::string& from) {
  RemoteNode* node = find_in_round(unreachable.node, unreachable.round);
  if (node == nullptr) {
    return false;
  }
  if (node->is_held_by(from)) {
    set_state(unreachable.node, Searching{.was_silent = unreachable.fault == LinkFault::silent});
  }
  node->faults[from] = unreachable.fault;
  node->reason = unreachable.reason;
  changed_.insert(unreachable.node);
  stop_connection_if_due(unreachable.node);
  return true;
}

bool RemoteNodes::apply(const RemoteLost& lost) {
  RemoteNode* node = find_in_round(lost.node, lost.round);
  if (node == nullptr || !node->is<Searching>()) {
    return false;
  }
  if (can_become_absent(lost.node)) {
    parts_.actions.take_as_absent(lost.node);
    changed_.insert(lost.node);
    return true;
  }
  // A failed connection would restart a machine whose daemon may not be set up yet.
  if (node->resources == Resources::never_used && !node->container.empty()) {
    take_as_down(lost.node, false);
    return true;
  }
  connections_.fail(*node);
  if (node->container.empty() && (node->is_clean() || !cib_.settings().cluster().fencing_enabled)) {
    take_as_down(lost.node, node->was_fenced);
    return true;
  }
  drop_actions(lost.node);
  node->resources = Resources::possible;
  // The scheduler recovers a guest from the failed start alone, as in Pacemaker. If it may not, a
  // cleanup must be able to start the connection again.
  if (!node->container.empty() && parts_.actions.contains(node->start.key) &&
      node->start.on_fail != "ignore") {
    node->owner.clear();
    set_state(lost.node, Stopped{});
    forget_if_unconfigured(lost.node);
    return true;
  }
  set_state(lost.node, Lost{});
  if (node->container.empty()) {
    connections_.end(lost.node, *node);
  }
  return true;
}

bool RemoteNodes::apply(const RemoteReturned& returned) {
  const RemoteNode* node = find_in_round(returned.node, returned.round);
  if (node == nullptr || !node->is<Down>()) {
    return false;
  }
  connections_.forgive(returned.node);
  set_state(returned.node, Stopped{});
  return true;
}

bool RemoteNodes::apply(const RemoteReport& report) {
  RemoteNode* node = find_in_round(report.node, report.round);
  if (node == nullptr || report.number != node->applied + 1) {
    return false;
  }
  node->applied = report.number;
  return true;
}

void RemoteNodes::take_as_down(const std::string& name, bool was_fenced) {
  clear(name);
  RemoteNode& node = all_.at(name);
  node.was_fenced = was_fenced;
  // Only a start has the address at which to look for the node.
  set_state(name, node.start.key.empty() ? RemoteState(Stopped{}) : Down{});
  end_guests(name);
  forget_if_unconfigured(name);
}

/// The node runs nothing.
void RemoteNodes::clear(const std::string& name) {
  drop_actions(name);
  forget_attributes(name);
  inherited_.erase(name);
  parts_.evidence.forget_history(name);
  connections_.end(name, all_.at(name));
  RemoteNode& node = all_.at(name);
  node.resources = node.is_clean() ? node.resources : Resources::none;
  node.life.clear();
}

// Actions and guests

void RemoteNodes::follow(const DispatchedAction& action) {
  if (action.task == Task::start) {
    end_guest(action.resource);  // Nothing of an earlier instance of a container remains.
  }
  note_arrival(action);
}

void RemoteNodes::follow(const OperationResult& result) {
  note_arrival(result.action);
  follow_survivor(result);
  follow_container(result);
}

void RemoteNodes::note_arrival(const DispatchedAction& action) {
  const auto target = all_.find(migration_target(action));
  if (target != all_.end() && target->second.is_active() && !is_of_connection(action)) {
    target->second.resources = Resources::possible;
  }
}

/// A lost member is unfenced when it returns, because it loses its attributes. A remote node keeps
/// them. The scheduler treats "0" as not unfenced.
void RemoteNodes::doubt_access(const std::string& name) {
  const RemoteNode* node = find(name);
  if (node != nullptr && node->is<Lost>() && parts_.attributes.value(name, "#node-unfenced")) {
    cib::set_transient_attribute(cib_.document(), name, "#node-unfenced", "0");
  }
}

/// Its unfencing was skipped, and is due when the node runs nothing.
void RemoteNodes::follow_survivor(const OperationResult& result) {
  const std::string& name = result.action.node;
  const auto found = all_.find(name);
  if (found == all_.end() || !found->second.may_have_survived) {
    return;
  }
  if (result.action.task == Task::stop && !parts_.actions.has_any_on(name) &&
      !may_run_resources(name)) {
    cib::set_transient_attribute(cib_.document(), name, "#node-unfenced", std::nullopt);
  }
  found->second.may_have_survived = parts_.attributes.value(name, "#node-unfenced").has_value();
}

void RemoteNodes::follow_container(const OperationResult& result) {
  const DispatchedAction& action = result.action;
  const auto guest = guests_.find(action.resource);
  if (guest == guests_.end()) {
    return;
  }
  if (action.interval > Duration{0} && !is_expected(result, model::kOcfOk) &&
      parts_.actions.contains(all_.at(guest->second).start.key)) {
    connections_.end(
        guest->second,
        all_.at(guest->second));  // The container's recovery must not wait for the start timeout.
  }
  std::string& host = all_.at(guest->second).host;
  const bool is_there = cib::may_run_resource(cib_.document(), action.node, action.resource);
  if (is_there && (action.task == Task::migrate_from || host.empty())) {
    host = action.node;
  } else if (!is_there && host == action.node) {
    relocate_guest(action.resource);
  }
}

void RemoteNodes::end_guests(const std::string& host) {
  for (const auto& [container, name] : std::map(guests_)) {
    if (all_.at(name).host == host) {
      relocate_guest(container);
    }
  }
}

/// The container is not on its host. A live migration may have brought it to another node.
void RemoteNodes::relocate_guest(const std::string& container) {
  const std::string name = guests_.at(container);
  all_.at(name).host = cib::node_that_may_run(cib_.document(), container);
  changed_.insert(name);
  if (all_.at(name).host.empty()) {
    end_guest(container);
  }
}

/// The end of its container fences a guest.
void RemoteNodes::end_guest(const std::string& container) {
  const auto guest = guests_.extract(container);
  if (!guest) {
    return;
  }
  const std::string& name = guest.mapped();
  clear(name);
  all_.at(name).container.clear();
  set_state(name, Stopped{});
  if (!definitions_.contains(name)) {  // It was removed, or its bundle may have shrunk.
    forget(name);
  }
}

// Members and the configuration

void RemoteNodes::lose_holder(const Member& member) {
  for (auto& [name, node] : all_) {
    if (node.is_held_by(member.name)) {
      set_state(name, Searching{.is_uncertain = !member.leaving});
      node.reason = member.name + " had the connection and left the cluster";
    }
  }
}

void RemoteNodes::add_idle(const std::string& name, const std::string& fenced_boot) {
  if (is_remote(name) && !all_.contains(name)) {
    all_[name] = {.boot = fenced_boot,
                  .resources = Resources::never_used,
                  .was_fenced = !fenced_boot.empty()};
    set_state(name, Stopped{});
  }
}

void RemoteNodes::learn_of_idle(const std::map<std::string, std::string>& nodes) {
  for (const auto& [name, fenced_boot] : nodes) {
    add_idle(name, fenced_boot);
  }
}

void RemoteNodes::learn_of_failures(const RemoteFailures& failures) {
  std::ranges::copy_if(failures, std::inserter(inherited_, inherited_.end()),
                       [this](const auto& entry) { return is_remote(entry.first); });
}

void RemoteNodes::forget(const std::string& name) {
  changed_.insert(name);
  forget_attributes(name);
  inherited_.erase(name);
  cib::remove_node_state(cib_.document(), name);
  guests_.erase(all_.at(name).container);
  all_.erase(name);
}

/// Another cluster may have used them since. The history of a stopped host's guest is as current as
/// that of the host, and no probe can replace it before the host returns.
void RemoteNodes::forget_all(const std::set<std::string>& stopped_hosts) {
  for (const auto& [name, node] : std::map(all_)) {
    if (node.container.empty() || !stopped_hosts.contains(node.host)) {
      cib::forget_resource(cib_.document(), "", name);
      forget(name);
    }
  }
  inherited_.clear();
  if (all_.empty()) {
    connections_.reset();
  }
}

void RemoteNodes::forget_if_unconfigured(const std::string& name) {
  const RemoteNode& node = all_.at(name);
  const bool is_unused = node.is<Stopped>() || node.is<Down>();
  if (is_unused && cib::find_definition(definitions_, name) == nullptr) {
    forget(name);
  }
}

void RemoteNodes::reconfigure(bool are_new_ones_clean) {
  const cib::RemoteDefinitions before =
      std::exchange(definitions_, cib::remote_definitions(cib_.document()));
  for (const auto& [name, definition] : definitions_) {
    const auto known = before.find(name);
    const RemoteNode* node = find(name);
    if (known == before.end() && definition.kind != RemoteKind::bundle && are_new_ones_clean) {
      add_idle(name);
    } else if (node != nullptr && known != before.end() &&
               known->second.settings != definition.settings) {
      apply(RemoteReturned{name, node->round});  // The address may have been corrected.
    }
  }
  for (const auto& [name, definition] : before) {
    if (all_.contains(name)) {
      forget_if_unconfigured(name);
    }
  }
}

// Connection resources

/// An action that is not put in flight was planned for an earlier state. The DC then plans again.
void RemoteNodes::run_connection(const DispatchedAction& action, WallTime sent) {
  connections_.set_time(sent);
  changed_.insert(action.resource);
  if (action.task == Task::start || action.task == Task::migrate_from) {
    start_connection(action, sent);
    return;
  }
  const auto found = all_.find(action.resource);
  const bool is_owner = found != all_.end() && found->second.owner == action.node;
  if (!is_owner && !is_probe(action) && action.task != Task::stop) {
    cib::forget_resource(cib_.document(), action.node, action.resource);
    return;
  }
  parts_.actions.add(action);
  if (is_owner && action.task == Task::stop) {
    found->second.stop = action.key;
    stop_connection_if_due(action.resource);
    return;
  }
  if (action.interval > Duration{0}) {
    found->second.monitor = action;
  }
  connections_.complete(action,
                        is_probe(action) && !is_owner ? model::kOcfNotRunning : model::kOcfOk);
}

void RemoteNodes::start_connection(const DispatchedAction& action, WallTime sent) {
  const std::string& name = action.resource;
  if (!is_remote(name)) {
    parts_.actions.add(action);
    connections_.complete(
        action, model::kOcfErrConfigured,
        name + " cannot be a remote node: check that no cluster node has this name");
    return;
  }
  const auto [entry, is_unseen] = all_.try_emplace(name);
  RemoteNode& node = entry->second;
  if (node.is<Lost>() || node.is<Down>() || parts_.actions.contains(node.start.key)) {
    return;
  }
  if (is_unseen && !cib_.settings().cluster().fences_at_startup()) {
    node.resources = Resources::none;
  }
  if (action.task == Task::migrate_from && !node.owner.empty() && node.owner != action.node) {
    cib::forget_resource(cib_.document(), node.owner, name);  // The whole migration happens here.
  }
  parts_.actions.add(action);
  node.start = action;
  node.owner = action.node;
  if (const auto container = action.meta.find("container");
      container != action.meta.end() && node.container != container->second) {
    guests_.erase(std::exchange(node.container, container->second));
    guests_[node.container] = name;
    node.host = cib::node_that_may_run(cib_.document(), node.container);
    node.is_replica = !definitions_.contains(name);
  }
  if (node.is_active()) {  // The session follows when the new owner reaches the node.
    connections_.complete(action, model::kOcfOk);
    return;
  }
  node.reason.clear();
  set_state(name, Searching{});
  parts_.actions.record_pending(action, sent);
}

/// The stop waits for a session and for the results of the node's actions. A partition without
/// quorum and the container of a guest cannot wait for a session; the node then stays active.
void RemoteNodes::stop_connection_if_due(const std::string& name) {
  const auto found = all_.find(name);
  if (found == all_.end() || !parts_.actions.contains(found->second.stop)) {
    return;
  }
  RemoteNode& node = found->second;
  const bool is_connected = node.is<Connected>();
  if (is_connected ? parts_.actions.has_any_on(name)
                   : parts_.nodes.quorum_info().quorate && node.container.empty()) {
    return;
  }
  connections_.complete(parts_.actions.in_flight().at(std::exchange(node.stop, {})), model::kOcfOk);
  node.owner.clear();
  if (!is_connected) {
    return;
  }
  const bool is_leaving = parts_.attributes.value(name, "shutdown").has_value();
  node.resources = may_run_resources(name) ? Resources::possible : Resources::none;
  if (is_leaving && node.is_clean()) {
    take_as_down(name, false);
    return;
  }
  for (const char* each : {"shutdown", fencing::kWatchdogAttribute}) {
    cib::set_transient_attribute(cib_.document(), name, each, std::nullopt);
  }
  set_state(name, is_leaving ? RemoteState(Down{}) : Stopped{});
  forget_if_unconfigured(name);
}

/// Without its connection's history, the scheduler would take a node for offline and recover it.
void RemoteNodes::restore_connections() {
  for (const auto& [name, node] : all_) {
    if (!node.owner.empty() && !cib::has_history(cib_.document(), node.owner, name)) {
      connections_.record_start(node);
    }
  }
}

/// The members that can take a connection from the node `from`.
std::vector<std::string> RemoteNodes::heirs_of(const std::string& from) const {
  std::vector<std::string> heirs;
  for (const auto& [id, member] : parts_.nodes.members()) {
    if (member.name != from && !member.leaving) {
      heirs.push_back(member.name);
    }
  }
  return heirs;
}

/// A partition without quorum stops a connection and leaves the node's resources running. The
/// scheduler would fence that node if the connection may no longer start anywhere. With a started
/// connection, it stops the resources instead.
void RemoteNodes::resume_connections(WallTime sent) {
  connections_.set_time(sent);
  const std::vector<std::string> heirs = heirs_of("");
  for (auto& [name, node] : all_) {
    if (node.is_active() && node.owner.empty() && node.container.empty() && !heirs.empty()) {
      node.owner = std::ranges::count(heirs, node.start.node) > 0
                       ? node.start.node
                       : heirs[fingerprint(name) % heirs.size()];
      connections_.record_start(node);
      changed_.insert(name);
    }
  }
}

/// A connection holds no data, so it moves before its node is fenced. The connection of a guest
/// stays with its container, or with the connection of the container's host.
void RemoteNodes::hand_over_connections(const std::string& from) {
  const std::vector<std::string> heirs = heirs_of(from);
  std::vector<std::string> moved;
  for (auto& [name, node] : all_) {
    if (node.owner == from && node.host != from && !heirs.empty()) {
      node.owner = heirs[fingerprint(node.container.empty() ? name : node.host) % heirs.size()];
      cib::forget_resource(cib_.document(), from, name);
      moved.push_back(name);
    }
  }
  for (const std::string& name : moved) {
    connections_.record_start(all_.at(name));
    changed_.insert(name);
  }
}

void RemoteNodes::check(Invariants& invariants) const {
  std::size_t containers = 0;
  for (const auto& [name, node] : all_) {
    if (const auto* connected = std::get_if<Connected>(&node.state)) {
      invariants.require(parts_.nodes.find(connected->holder) != nullptr,
                         "a member holds the session of a connected remote node", name);
      invariants.require(!node.life.empty() && !node.was_fenced,
                         "a connected remote node has a daemon, and was not fenced", name);
    }
    invariants.require(!node.is_clean() || !(node.is<Connected>() || node.is<Lost>()),
                       "a remote node that is connected or lost may run resources", name);
    invariants.require(node.owner.empty() || node.is_active() || !node.container.empty(),
                       "the connection of an inactive remote node is stopped", name);
    if (!node.container.empty()) {
      const auto guest = guests_.find(node.container);
      invariants.require(guest != guests_.end() && guest->second == name,
                         "a guest node is listed under its container", name);
      ++containers;
    }
  }
  invariants.require(containers == guests_.size(), "each listed container has a guest node");
}

}  // namespace mainstay::controller

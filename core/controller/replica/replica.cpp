// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/replica.h"

#include "core/base/unix_time.h"
#include "core/cib/excerpt.h"
#include "core/cib/kept_failures.h"
#include "core/cib/node_names.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/cib/shutdown_locks.h"
#include "core/cib/unfencing.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {

// Members

void Replica::forget_cluster() {
  for (const auto& [id, member] : nodes().members()) {
    parts_->remotes.lose_holder(member);
    parts_->actions.abandon_all_on(member.name);
  }
  parts_->nodes.forget_cluster();
  parts_->actions.forget_cluster();
  parts_->attributes.forget_cluster();
  parts_->fencings.forget_cluster();
  parts_->report = {};
}

void Replica::stand_alone(std::uint32_t id, const Member& self,
                          const std::vector<DispatchedAction>& running,
                          const std::vector<std::string>& inherited) {
  forget_cluster();
  for (const DispatchedAction& action : running) {
    parts_->actions.add(action);
  }
  parts_->nodes.stand_alone(id, self);
  std::vector<cib::ActiveResource> active;
  for (const std::string& resource : inherited) {
    active.push_back({.node = self.name, .resource = resource});
  }
  cib::mark_unprobed(parts_->cib.document(), active, model::Erasure::join);
  parts_->cib.advance();
}

/// The members have changed, so the DC must send a new QuorumInfo and a new report.
void Replica::await_quorum_info() {
  parts_->nodes.forget_quorum_info();
  parts_->report = {};
  parts_->cib.advance();
}

void Replica::take_as_gone(std::uint32_t id, const Member& member) {
  parts_->nodes.take_as_gone(id, member);
  if (member.leaving && supports(Feature::stopped_devices)) {
    parts_->evidence.forget_fence_devices(member.name);
  }
  parts_->remotes.hand_over_connections(member.name);
}

void Replica::resume() {
  std::vector<std::uint32_t> all;
  for (const auto& [id, member] : nodes().members()) {
    all.push_back(id);
  }
  depart(all);
}

void Replica::depart(const std::vector<std::uint32_t>& gone) {
  for (const std::uint32_t id : gone) {
    const std::optional<Member> member = parts_->nodes.remove(id);
    if (!member) {
      continue;
    }
    const bool stays_behind = nodes().stays_behind(*member);
    if (!stays_behind) {
      parts_->attributes.forget(member->name);
    }
    parts_->fencings.lose_executor(member->name);
    parts_->remotes.lose_holder(*member);
    parts_->actions.abandon_all_on(member->name);
    if (!member->leaving) {
      // The scheduler would take the loss for the requested shutdown, and not fence the node,
      // although an action may be unfinished there or a resource not probed yet.
      cib::set_transient_attribute(parts_->cib.document(), member->name, "shutdown", std::nullopt);
    }
    if (stays_behind) {
      // The next QuorumInfo shows whether it is a corosync member.
      parts_->nodes.take_as_lost(id, *member);
    } else {
      take_as_gone(id, *member);
    }
  }
  await_quorum_info();
}

/// The scheduler leaves a node in maintenance alone: what runs there stays, nothing new begins.
void Replica::judge_lost(const std::vector<model::Node>& hosts) {
  const auto set = [this](const Member& member, const char* name,
                          const std::optional<std::string>& value) {
    if (cib::transient_attribute(document(), member.name, name) != value) {
      cib::set_transient_attribute(parts_->cib.document(), member.name, name, value);
    }
  };
  for (const auto& [id, member] : std::map(nodes().lost())) {
    if (lists_host(hosts, id)) {
      set(member, "maintenance", "true");
      set(member, "shutdown", std::nullopt);  // that is done
    } else {
      set(member, "maintenance", std::nullopt);
      parts_->attributes.forget(member.name);
      take_as_gone(id, member);
    }
  }
}

void Replica::apply(const GiveUp& given_up) {
  if (given_up.is_tolerated) {
    const auto found = nodes().lost().find(given_up.node);
    if (found != nodes().lost().end() && settings().is_in_maintenance(found->second.name)) {
      parts_->actions.take_as_absent(found->second.name);
    }
    return;
  }
  std::vector<model::Node> others;
  for (const auto& [id, member] : nodes().lost()) {
    if (id != given_up.node) {
      others.push_back({id, member.name});
    }
  }
  judge_lost(others);
  parts_->cib.advance();
}

/// The transient attributes with which a restarted member joins. The cluster's values take
/// precedence, because a client may have changed them while the daemon was down.
std::map<std::string, std::string> Replica::attributes_after(std::uint32_t id,
                                                             const std::string& name,
                                                             const RestartRecord& restart) const {
  std::map<std::string, std::string> values;
  if (nodes().is_tracked(id)) {
    values = cib::transient_attributes(document(), name);
    values.erase("maintenance");  // judge_lost() has overwritten it
    if (const auto own = restart.attributes.find("maintenance"); own != restart.attributes.end()) {
      values.insert(*own);
    }
  } else if (!nodes().fenced().contains(name)) {
    values = restart.attributes;
  }
  values.erase("shutdown");  // a request of the previous daemon
  return values;
}

void Replica::admit(std::uint32_t id, const Member& member, const RestartRecord* restart,
                    const std::vector<std::string>& started) {
  const std::string& name = member.name;
  std::map<std::string, std::string> values;
  const bool is_tracked = nodes().is_tracked(id);
  if (restart != nullptr) {
    values = attributes_after(id, name, *restart);
  } else {
    parts_->attributes.forget(name);
  }
  parts_->actions.abandon_all_on(name);
  parts_->fencings.lose_executor(name);
  parts_->remotes.lose_holder(member);
  parts_->nodes.mark_online(id, member);
  if (restart == nullptr || nodes().fenced().contains(name)) {
    parts_->evidence.renew_history(name, started);
  } else {
    parts_->evidence.continue_history(name, started, is_tracked ? nullptr : &restart->failures);
  }
  for (const auto& [attribute, value] : values) {
    cib::set_transient_attribute(parts_->cib.document(), name, attribute, value);
  }
  parts_->nodes.add(id, member, restart != nullptr);
}

void Replica::admit(const std::map<std::uint32_t, Member>& joiners,
                    const std::vector<std::uint32_t>& seniority, int level,
                    const cib::Accepted& accepted,
                    const std::map<std::uint32_t, RestartRecord>& restarts,
                    const std::map<std::uint32_t, std::vector<std::string>>& started) {
  const bool is_new_cluster = nodes().seniority().empty() && nodes().lost().empty();
  if (is_new_cluster) {
    std::set<std::string> stopped_hosts;
    for (const std::uint32_t id : nodes().down()) {
      if (!joiners.contains(id)) {
        stopped_hosts.insert(cib::name_of_node(document(), id));
      }
    }
    parts_->remotes.forget_all(stopped_hosts);
  }
  parts_->cib.set_level(level);
  parts_->configurations.set_accepted(accepted);
  for (const auto& [id, member] : joiners) {
    const auto restart = restarts.find(id);
    admit(id, member, restart == restarts.end() ? nullptr : &restart->second,
          started.contains(id) ? started.at(id) : std::vector<std::string>{});
  }
  for (const auto& [id, restart] : restarts) {
    for (const std::uint32_t other : restart.down) {
      parts_->nodes.take_as_down({other, cib::name_of_node(document(), other)});
    }
    if (is_new_cluster) {  // otherwise the running cluster has newer knowledge
      parts_->nodes.learn_of_fencings(restart.fenced);
      parts_->remotes.learn_of_idle(restart.idle_remotes);
      for (const fencing::Fencing& reboot : restart.power_ons) {
        parts_->fencings.add_power_on(reboot);
      }
      parts_->remotes.learn_of_failures(restart.remote_failures);
      cib::restore_shutdown_locks(parts_->cib.document(), restart.shutdown_locks);
    }
  }
  parts_->remotes.restore_connections();
  parts_->nodes.set_seniority(seniority);
  await_quorum_info();
}

void Replica::miss(const std::vector<std::uint32_t>& silent) {
  for (const std::uint32_t id : silent) {
    parts_->nodes.miss(id);
  }
}

void Replica::exclude(std::uint32_t id, const Offer& offer) {
  constexpr int kFirstLevelWithStarted = 4;
  depart({id});
  const std::string name = cib::name_of_node(document(), id);
  if (name.empty()) {
    return;
  }
  std::vector<std::string> active = offer.started;
  for (cib::ActiveResource& each : cib::active_resources(document(), name)) {
    active.push_back(std::move(each.resource));
  }
  const bool is_known = offer.level >= kFirstLevelWithStarted ||
                        (nodes().down().contains(id) && offer.seniority.empty());
  if (is_known && cib::without_fence_devices(document(), std::move(active)).empty()) {
    parts_->nodes.take_as_down({id, name});
    parts_->evidence.forget_history(name);
    parts_->attributes.forget(name);
    take_as_gone(id, {.name = name, .session = {}, .leaving = true});
  } else if (!nodes().lost().contains(id)) {
    parts_->nodes.miss(id);
  }
}

void Replica::apply_shutdown(std::uint32_t from, WallTime sent) {
  cib::set_transient_attribute(parts_->cib.document(), nodes().members().at(from).name, "shutdown",
                               std::to_string(to_unix_seconds(sent)));
  parts_->cib.advance();
}

void Replica::apply_leaving(std::uint32_t from) {
  const Member& member = parts_->nodes.set_leaving(from);
  parts_->actions.abandon_all_on(member.name);
  if (!nodes().stays_behind(member)) {
    take_as_gone(from, member);
  }
  parts_->cib.advance();
}

Status Replica::apply(const QuorumInfo& quorum_info, WallTime sent) {
  parts_->nodes.set_quorum_info(quorum_info);
  judge_lost(quorum_info.hosts);
  if (quorum_info.quorate) {
    parts_->remotes.resume_connections(sent);
  }
  Status done = parts_->nodes.record_hosts(sent);
  parts_->cib.advance();
  return done;
}

// The configuration and attributes

void Replica::follow_configuration(WallTime sent, bool are_new_remotes_clean,
                                   const std::string& author) {
  parts_->cib.advance();
  parts_->configurations.set_author(author);
  parts_->nodes.review_configuration(sent);
  parts_->remotes.reconfigure(are_new_remotes_clean);
  // A node that is no longer tolerated is fenced soon. Until then, starts wait for its probes.
  for (const std::string& name : cib::absent_nodes(document())) {
    if (remotes().find(name) != nullptr ? !remotes().tolerates_loss(name)
                                        : !settings().is_in_maintenance(name)) {
      cib::set_absent(parts_->cib.document(), name, false);
    }
  }
}

std::set<std::string> Replica::online_nodes() const {
  std::set<std::string> online;
  for (const auto& [id, member] : nodes().members()) {
    online.insert(member.name);
  }
  for (const auto& [name, node] : remotes().all()) {
    if (node.is<remote_state::Connected>() && !node.owner.empty()) {
      online.insert(name);
    }
  }
  return online;
}

Status Replica::apply(const EditCib& edit, WallTime sent, const std::string& author) {
  const bool has_key = !edit.once.empty();
  if (has_key && configurations().has_done(edit.once)) {
    return Done{};
  }
  const std::set<std::string> online = online_nodes();
  const auto by_hand = parts_->evidence.starts_by_hand(online);
  Status done = parts_->evidence.edit(
      edit, sent, online, [this](const std::string& node) { return nodes().is_present(node); });
  parts_->nodes.review_status();
  if (done && has_key) {
    parts_->configurations.note_done(edit.once);
  }
  if (done) {
    parts_->evidence.look_for(by_hand);
    // A node that is added to a running cluster has never run anything in it.
    follow_configuration(sent, true, author);
    parts_->remotes.restore_connections();
  }
  return done;
}

Status Replica::apply(const SwapCib& swap, WallTime sent, const std::string& author) {
  const Result<cib::Document> replacement = cib::Document::parse(swap.xml, "the new CIB");
  if (!replacement) {
    return replacement.error();
  }
  const auto by_hand = parts_->evidence.starts_by_hand(online_nodes());
  Status done = parts_->cib.document().replace_configuration(*replacement, swap.origin, sent);
  if (done) {
    parts_->evidence.look_for(by_hand);
    // The configuration may come from a cluster that has used its remote nodes.
    follow_configuration(sent, false, author);
  }
  return done;
}

/// It is a change like any other, so the version never falls.
Status Replica::apply(const AdoptConfiguration& adoption, WallTime sent) {
  if (adoption.replaces.empty() ? !has_no_configuration(*this)
                                : configurations().lineage() != adoption.replaces) {
    return fail(Errc::conflict, "the cluster's configuration has changed during the join");
  }
  Result<cib::Document> replacement = cib::Document::parse(adoption.xml, "the joining node's CIB");
  if (!replacement) {
    return replacement.error();
  }
  replacement->set_version(std::max(replacement->version(), document().version()));
  Status done = parts_->cib.document().replace_configuration(
      *replacement, {.client = "mainstayd", .user = "", .node = ""}, sent);
  if (done) {
    parts_->configurations.set_lineage(adoption.lineage);
    follow_configuration(sent, false, {});
  }
  return done;
}

bool Replica::apply(const NodeAttribute& update) {
  PlanReport& report = parts_->report;
  const auto covers = [&](const std::string& prefix) { return update.name.starts_with(prefix); };
  // The first attribute of an unknown node creates its node_state.
  const bool keeps_report = report.inputs && report.position == position() &&
                            std::ranges::none_of(*report.inputs, covers) &&
                            cib::has_recorded_state(document(), update.node);
  const bool has_changed = parts_->attributes.apply(update);
  if (keeps_report) {
    report.position = position();
  }
  if (has_changed && update.name == "maintenance") {
    parts_->remotes.mark_changed(update.node);
  }
  return has_changed;
}

// Actions

void Replica::apply(const RunActions& run, WallTime sent) {
  for (const DispatchedAction& action : run.actions) {
    if (only_changes_status(action)) {
      parts_->evidence.clear_history(action);
      continue;
    }
    if (!parts_->accepts_actions(action.node) || is_node_check(action)) {
      continue;
    }
    if (is_of_connection(action)) {
      parts_->remotes.run_connection(action, sent);
      continue;
    }
    // Nothing would record that the resource arrives on such a target.
    if (action.task == Task::migrate_to && !parts_->accepts_actions(migration_target(action))) {
      continue;
    }
    parts_->remotes.follow(action);
    parts_->actions.begin(action, sent);
  }
  parts_->cib.advance();
}

bool Replica::apply(const OperationResult& result, WallTime sent) {
  const DispatchedAction& action = result.action;
  bool has_restored = false;
  if (parts_->actions.end(result, sent)) {
    has_restored = is_probe(action) &&
                   cib::restore_failure(parts_->cib.document(), action.node, action.resource);
    parts_->remotes.follow(result);
  }
  parts_->remotes.stop_connection_if_due(action.node);
  return has_restored;
}

void Replica::apply(const OperationCancelled& cancelled) {
  parts_->actions.end(cancelled);
  parts_->remotes.stop_connection_if_due(cancelled.node);
  parts_->cib.advance();
}

void Replica::apply(const OperationLost& lost, WallTime sent) {
  const auto found = in_flight().find(lost.key);
  if (found == in_flight().end()) {
    return;
  }
  OperationResult result;
  result.action = found->second;
  result.rc = model::kOcfErrGeneric;
  result.status = model::OperationStatus::timed_out;
  result.exit_reason = cib::no_answer_from(result.action.node);
  result.took = result.action.timeout;
  const RemoteNode* node = remotes().find(result.action.node);
  const bool awaits_session =
      is_probe(result.action) && node != nullptr && node->is<remote_state::Searching>();
  if (result.action.resource.empty() || result.action.task == Task::cancel || awaits_session) {
    parts_->actions.drop(lost.key);
    parts_->cib.advance();
    return;
  }
  parts_->actions.drop_monitors_after(lost.key);
  apply(result, sent);
}

Connection Replica::apply(const RemoteConnected& connected, const std::string& from,
                          WallTime sent) {
  return fencings().is_being_fenced(connected.node) ? Connection::ignored
                                                    : parts_->remotes.apply(connected, from, sent);
}

// Fencing. A node is treated as fenced in one place only: where a success is applied.

void Replica::apply(const FenceRequested& requested) {
  parts_->remotes.mark_changed(requested.target);
  parts_->fencings.apply(requested);
}

bool Replica::apply(const FenceEnded& ended, WallTime sent) {
  const std::string& target = ended.result.target;
  const RemoteNode* remote = remotes().find(target);
  if (ended.id.empty() && (nodes().find(target) != nullptr ||
                           (remote != nullptr && remote->is<remote_state::Connected>()))) {
    return false;  // The node is online, so the confirmation is wrong.
  }
  const std::optional<FencingRecords::End> end = parts_->fencings.end(ended, sent);
  if (!end || end->is_needless) {
    return end.has_value();
  }
  const bool is_off = ended.result.succeeded && ended.result.action != "on";
  if (is_off) {
    cib::end_shutdown_locks(parts_->cib.document(), target);
  }
  if (remotes().is_remote(target)) {
    parts_->remotes.mark_changed(target);
    if (is_off) {
      parts_->remotes.take_as_down(target, true);
    } else if (end->may_have_cut_off) {
      parts_->remotes.doubt_access(target);
    }
  } else if (is_off && cib::lists_node(document(), target)) {
    take_as_fenced(target, end->session);
  }
  return true;
}

/// `session`: the life that was ended. One that has begun since is another.
void Replica::take_as_fenced(const std::string& target, const std::string& session) {
  const bool is_cut_off = attributes().value(target, "#node-unfenced").has_value();
  if (!parts_->nodes.expel(target, session, is_cut_off)) {
    return;
  }
  parts_->actions.drop_all_on(target);
  parts_->attributes.forget(target);
  parts_->attributes.renew_foreign_values(target, false);
  parts_->remotes.lose_holder({.name = target, .session = session});
  parts_->remotes.hand_over_connections(target);
  parts_->evidence.forget_history(target);
  parts_->remotes.end_guests(target);
  parts_->nodes.mark_fenced(target);
}

bool Replica::apply_return(std::uint32_t from, const Returned& returned) {
  const Member member = nodes().members().at(from);
  if (!parts_->nodes.forget_fencing(member.name)) {
    return false;
  }
  if (returned.survived) {
    take_as_fenced(member.name, member.session);
    parts_->nodes.write_off(from);
  }
  parts_->cib.advance();
  return true;
}

void Replica::learn_of_fencings(const std::set<std::string>& fenced,
                                const std::set<std::string>& suspects) {
  parts_->nodes.learn_of_fencings(fenced);
  for (const std::string& name : suspects) {
    if (!nodes().fenced().contains(name) && cib::uses_unfencing(settings())) {
      cib::set_transient_attribute(parts_->cib.document(), name, "terminate", "true");
    }
  }
}

std::string stored_identity(const Replica& replica) {
  return replica.configurations().digest() +
         (replica.supports(Feature::rising_level) ? "/" + std::to_string(replica.level()) : "");
}

bool has_no_configuration(const Replica& replica) {
  return replica.configurations().accepted().ring == 0 && cib::is_unconfigured(replica.document());
}

void Replica::check(Invariants& invariants) const {
  configurations().check(invariants);
  nodes().check(invariants);
  attributes().check(invariants);
  fencings().check(invariants);
  parts_->actions.check(invariants,
                        [this](const std::string& node) { return parts_->accepts_actions(node); });
  remotes().check(invariants);
}

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
// See replica.h. Failure accounting follows Pacemaker: recurring operations, promote and demote add
// one, start (unless start-failure-is-fatal=false) and stop count as INFINITY, probes never count.
#include "core/controller/replica.h"

#include <algorithm>
#include <utility>

#include "core/base/unix_time.h"
#include "core/base/xml_escape.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/node_names.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

std::string seconds_text(WallTime time) {
  return std::to_string(to_unix_seconds(time));
}

cib::OperationRecord record_of(const OrderedAction& action, int level) {
  cib::OperationRecord record;
  record.node = action.node;
  record.resource = action.resource;
  record.agent = action.agent;
  record.operation = action.task;
  record.interval = action.interval;
  record.transition_key = action.key;
  record.parameters = action.parameters;
  record.timeout = action.timeout;
  record.complete = supports(level, Feature::full_history);
  if (record.complete) {
    record.meta = action.meta;
  }
  return record;
}

/// A probe leaves no pending entry: it would stand for a result that nobody has yet.
bool leaves_pending_entry(const OrderedAction& action) {
  const auto wanted = action.meta.find("record-pending");
  return !is_probe(action) && (wanted == action.meta.end() || wanted->second != "false");
}

bool contains(const std::vector<model::Node>& nodes, std::uint32_t id) {
  return std::any_of(nodes.begin(), nodes.end(),
                     [id](const model::Node& node) { return node.id == id; });
}

}  // namespace

bool is_expected(const OperationResult& result, int expected_rc) {
  const bool degraded =
      (result.rc == model::kOcfDegraded && expected_rc == model::kOcfOk) ||
      (result.rc == model::kOcfDegradedPromoted && expected_rc == model::kOcfRunningPromoted);
  return result.status == model::OperationStatus::done && (result.rc == expected_rc || degraded);
}

bool forgets_history(const OrderedAction& action) {
  return action.task == "lrm_delete" || action.task == "delete";
}

bool only_changes_status(const OrderedAction& action) {
  return action.task == "clear_failcount" || forgets_history(action);
}

cib::OperationRecord pending_record(const OrderedAction& action, int level) {
  cib::OperationRecord record = record_of(action, level);
  record.rc = model::kOcfUnknown;
  record.op_status = model::kOpPending;
  record.call_id = -1;
  return record;
}

bool is_unrecorded(const cib::Document& document, const OrderedAction& action) {
  return changes_state(action.task) && !is_of_connection(action) &&
         !cib::is_recorded(document, action.node, action.resource, action.key);
}

Replica::Replica(cib::Document document, const cib::Accepted& accepted)
    : document_(std::move(document)),
      accepted_(accepted),
      remote_definitions_(cib::remote_definitions(document_)) {
  configuration_changed();
}

void Replica::note_accepted() {
  if (facts_.ring) {
    const cib::Version version = document_.version();
    accepted_ = {.ring = std::max(accepted_.ring, *facts_.ring),
                 .version = {version.admin_epoch, version.epoch, 0}};
  }
}

void Replica::configuration_changed() {
  note_accepted();
  const cib::Version version = document_.version();
  if (!past_.empty() && past_.back().admin_epoch == version.admin_epoch &&
      past_.back().epoch == version.epoch) {
    return;
  }
  past_.push_back({version.admin_epoch, version.epoch, document_.digest()});
  if (past_.size() > kPastConfigurations) {
    past_.erase(past_.begin());
  }
}

std::optional<bool> Replica::had_configuration(const cib::Version& version,
                                               const std::string& digest) const {
  for (const PastConfiguration& past : past_) {
    if (past.admin_epoch == version.admin_epoch && past.epoch == version.epoch) {
      return past.digest == digest;
    }
  }
  return std::nullopt;
}

void Replica::forget_cluster() {
  for (const auto& [id, member] : members_) {
    lose_holder(member);
    abandon_actions(member.name);
  }
  standing_.clear();
  members_.clear();
  lost_.clear();
  in_flight_.clear();
  private_.clear();
  facts_ = {};
  report_ = {};
  fencings_.clear();
  power_ons_.clear();
  past_fencings_.clear();
  restarted_.clear();
  configured_.clear();
  dampened_.clear();
}

void Replica::stand_alone(std::uint32_t id, const Member& self,
                          const std::vector<OrderedAction>& running) {
  forget_cluster();
  for (const OrderedAction& action : running) {
    in_flight_[action.key] = action;
  }
  members_[id] = self;
  standing_ = {id};
  take_as_member(id, self);  // it may have left before
  ++position_;
}

void Replica::take_as_member(std::uint32_t id, const Member& member) {
  cib::update_node_state(document_, {.id = std::to_string(id),
                                     .uname = member.name,
                                     .in_ccm = true,
                                     .crmd_online = true,
                                     .join = "member",
                                     .expected = "member"});
  note_down_nodes();
}

/// What a member ran may go on without it: it did not say farewell, or was not to stop anything.
bool Replica::stays_behind(const Member& member) const {
  const bool is_fenced = member.leaving && fenced_.contains(member.name);
  return supports(Feature::lost_daemon_grace) && !is_fenced &&
         (!member.leaving || cib::is_in_maintenance(document_, member.name));
}

void Replica::take_as_gone(std::uint32_t id, const Member& member) {
  cib::NodeStateUpdate update{.id = std::to_string(id),
                              .uname = member.name,
                              .in_ccm = std::nullopt,
                              .crmd_online = false,
                              .join = "down",
                              .expected = std::nullopt};
  if (member.leaving) {
    update.expected = "down";
  }
  cib::update_node_state(document_, update);
  note_down_nodes();
  hand_over_connections(member.name);
}

/// For a node that this cluster has never seen and that is known to run nothing.
void Replica::take_as_down(const model::Node& node) {
  if (node.name.empty() || !known_.insert(node.id).second) {
    return;
  }
  cib::update_node_state(document_, {.id = std::to_string(node.id),
                                     .uname = node.name,
                                     .in_ccm = false,
                                     .crmd_online = false,
                                     .join = "down",
                                     .expected = "down"});
  note_down_nodes();
}

void Replica::note_down_nodes() {
  down_ = cib::cleanly_down_nodes(document_);
}

void Replica::depart(const std::vector<std::uint32_t>& gone) {
  for (const std::uint32_t id : gone) {
    const auto found = members_.find(id);
    if (found == members_.end()) {
      continue;
    }
    const Member member = std::move(found->second);
    members_.erase(found);
    restarted_.erase(id);
    if (!stays_behind(member) || !supports(Feature::seamless_restart)) {
      forget_attributes(member.name);
    }
    lose_executor(member.name);
    lose_holder(member);
    std::erase(standing_, id);
    abandon_actions(member.name);
    if (!member.leaving && supports(Feature::protected_history)) {
      // The scheduler would take the loss for the requested shutdown, and not fence the node,
      // although an action may be unfinished there or a resource not probed yet.
      cib::set_transient_attribute(document_, member.name, "shutdown", std::nullopt);
    }
    if (stays_behind(member)) {
      lost_[id] = member;  // the next Facts tell whether its host is there
    } else {
      take_as_gone(id, member);
    }
  }
  facts_ = {};
  report_ = {};
  ++position_;
}

/// The scheduler leaves a node in maintenance alone: what runs there stays, nothing new begins.
void Replica::judge_lost(const std::vector<model::Node>& hosts) {
  const auto set = [this](const Member& member, const char* name,
                          const std::optional<std::string>& value) {
    if (cib::transient_attribute(document_, member.name, name) != value) {
      cib::set_transient_attribute(document_, member.name, name, value);
    }
  };
  for (auto entry = lost_.begin(); entry != lost_.end();) {
    const auto& [id, member] = *entry;
    if (contains(hosts, id)) {
      set(member, "maintenance", "true");
      set(member, "shutdown", std::nullopt);  // that is done
      ++entry;
    } else {
      set(member, "maintenance", std::nullopt);
      if (supports(Feature::seamless_restart)) {
        forget_attributes(member.name);
      }
      take_as_gone(id, member);
      entry = lost_.erase(entry);
    }
  }
}

/// A host that was there before this cluster began and whose mainstayd is silent may run anything.
/// Where fencing settles that in the end, it is waited for like a member that is lost.
void Replica::suspect_strangers(const std::vector<model::Node>& hosts) {
  if (!supports(Feature::fencing) || !cib::fences_the_unknown(document_)) {
    return;
  }
  for (const model::Node& host : hosts) {
    const std::string name = cib::name_of_node(document_, host.id);
    if (!name.empty() && !members_.contains(host.id) && !known_.contains(host.id) &&
        !fenced_.contains(name)) {
      lost_[host.id] = {.name = name, .session = {}, .leaving = false};
      take_as_member(host.id, lost_[host.id]);
    }
  }
}

void Replica::apply(const GiveUp& given_up) {
  if (given_up.is_tolerated) {
    const auto found = lost_.find(given_up.node);
    if (supports(Feature::absent_nodes) && found != lost_.end() &&
        cib::is_in_maintenance(document_, found->second.name)) {
      take_as_absent(found->second.name);
    }
    return;
  }
  std::vector<model::Node> others;
  for (const auto& [id, member] : lost_) {
    if (id != given_up.node) {
      others.push_back({id, member.name});
    }
  }
  judge_lost(others);
  ++position_;
}

/// Removes what members of a lower level cannot keep equal.
void Replica::change_level(int level) {
  const auto loses = [&](Feature feature) {
    return supports(feature) && !controller::supports(level, feature);
  };
  if (!controller::supports(level, Feature::lost_daemon_grace)) {
    judge_lost({});
  }
  if (loses(Feature::full_history)) {
    cib::simplify_history(document_);
    for (auto& [key, action] : in_flight_) {
      action.own_parameters.reset();
    }
  }
  if (loses(Feature::protected_history)) {
    cib::forget_arrivals(document_);
  }
  if (loses(Feature::lasting_evidence)) {
    cib::forget_marks(document_);
  }
  if (loses(Feature::deferred_power_on)) {
    power_ons_.clear();
  }
  if (loses(Feature::fencing)) {
    fencings_.clear();
    past_fencings_.clear();
  }
  if (loses(Feature::shared_dampening)) {
    dampened_.clear();  // each node sends its own values again after the round
    dampened_changes_ = 0;
  }
  if (loses(Feature::seamless_restart)) {
    restarted_.clear();
  }
  if (loses(Feature::safe_unfencing)) {
    fenced_.clear();
  }
  if (loses(Feature::clean_new_nodes)) {
    configured_.clear();
  }
  level_ = level;
}

void Replica::admit(std::uint32_t id, const Member& member, const RestartRecord* restart,
                    const std::vector<std::string>& started) {
  const std::string& name = member.name;
  std::map<std::string, std::string> attributes;
  if (restart != nullptr) {
    attributes = attributes_after(id, name, *restart);
    restarted_.insert(id);
  } else {
    forget_attributes(name);
    restarted_.erase(id);
  }
  abandon_actions(name);
  lose_executor(name);
  lose_holder(member);
  take_as_member(id, member);
  renew_history(name, started);
  for (const auto& [attribute, value] : attributes) {
    cib::set_transient_attribute(document_, name, attribute, value);
  }
  members_[id] = member;
  lost_.erase(id);
  known_.insert(id);
}

void Replica::admit(const std::map<std::uint32_t, Member>& joiners,
                    const std::vector<std::uint32_t>& standing, int level,
                    const cib::Accepted& accepted,
                    const std::map<std::uint32_t, RestartRecord>& restarts,
                    const std::map<std::uint32_t, std::vector<std::string>>& started) {
  if (standing_.empty() || !controller::supports(level, Feature::remote_nodes)) {
    forget_remotes();
  }
  change_level(level);
  accepted_ = accepted;
  for (const auto& [id, member] : joiners) {
    const auto restart = restarts.find(id);
    admit(id, member, restart == restarts.end() ? nullptr : &restart->second,
          started.contains(id) ? started.at(id) : std::vector<std::string>{});
  }
  for (const auto& [id, restart] : restarts) {
    for (const std::uint32_t other : restart.down) {
      take_as_down({other, cib::name_of_node(document_, other)});
    }
    if (standing_.empty()) {  // otherwise the running cluster has newer knowledge
      fenced_.insert(restart.fenced.begin(), restart.fenced.end());
      learn_of_idle_remotes(restart.idle_remotes);
      for (const fencing::Fencing& reboot : restart.power_ons) {
        power_ons_.emplace(reboot.target, reboot);
      }
    }
  }
  restore_connections();
  standing_ = standing;
  facts_ = {};
  report_ = {};
  ++position_;
}

void Replica::miss(const std::vector<std::uint32_t>& silent) {
  for (const std::uint32_t id : silent) {
    const std::string name = cib::name_of_node(document_, id);
    if (supports(Feature::fencing) && known_.contains(id) && !name.empty() &&
        !fenced_.contains(name) && !members_.contains(id)) {
      lost_[id] = {.name = name, .session = {}, .leaving = false};
      take_as_member(id, lost_[id]);
      ++position_;
    }
  }
}

bool Replica::has_done(const std::string& once) const {
  return std::find(done_.begin(), done_.end(), fingerprint(once)) != done_.end();
}

/// A removal can arrive before the Facts with the shorter nodelist. The node must not be listed
/// again as unseen, which would have it fenced; if it is still in the nodelist, it counts as added.
void Replica::forget_if_removed(std::uint32_t id) {
  if (supports(Feature::clean_new_nodes) && !down_.contains(id) &&
      cib::name_of_node(document_, id).empty()) {
    std::erase_if(facts_.configured, [id](const model::Node& node) { return node.id == id; });
    configured_.erase(id);
  }
}

Status Replica::apply(const EditCib& edit, WallTime sent) {
  const bool has_key = supports(Feature::idempotent_changes) && !edit.once.empty();
  if (has_key && has_done(edit.once)) {
    return Done{};
  }
  Status done = edit_keeping_evidence(edit, sent);
  const std::set<std::uint32_t> were_down = down_;
  note_down_nodes();
  for (const std::uint32_t id : were_down) {
    forget_if_removed(id);
  }
  if (done && has_key) {
    done_.erase(done_.begin(), done_.begin() + (done_.size() == kDoneChanges ? 1 : 0));
    done_.push_back(fingerprint(edit.once));
  }
  if (done) {
    ++position_;
    configuration_changed();
    list_nodes(sent);
    reconfigure_remotes(true);
    review_absent_nodes();
    restore_connections();
  }
  return done;
}

Status Replica::apply(const SwapCib& swap, WallTime sent) {
  const Result<cib::Document> replacement = cib::Document::parse(swap.xml, "the new CIB");
  if (!replacement) {
    return replacement.error();
  }
  Status done = document_.replace_configuration(*replacement, swap.origin, sent);
  if (done) {
    ++position_;
    configuration_changed();
    list_nodes(sent);
    reconfigure_remotes(false);
    review_absent_nodes();
  }
  return done;
}

bool Replica::accepts_actions(const std::string& node) const {
  const RemoteNode* found = remote(node);
  return find_member(node) != nullptr || (found != nullptr && found->is_active());
}

/// A target that is not a member is either marked already, or was fenced.
void Replica::note_arrival(const OrderedAction& action) {
  if (action.task == "migrate_to" && supports(Feature::protected_history) &&
      !is_of_connection(action) && accepts_actions(migration_target(action))) {
    cib::record_arrival(document_, record_of(action, level_));
    const auto target = remotes_.find(migration_target(action));
    if (target != remotes_.end() && supports(Feature::lasting_evidence)) {
      target->second.is_clean = target->second.is_new = false;
    }
  }
}

void Replica::apply(const RunActions& run, WallTime sent) {
  for (const OrderedAction& action : run.actions) {
    if (only_changes_status(action)) {
      clear_history(action);
      continue;
    }
    if (!accepts_actions(action.node)) {
      continue;
    }
    if (is_of_connection(action) && supports(Feature::remote_nodes)) {
      run_connection(action, sent);
      continue;
    }
    // Nothing would record that the resource arrives on such a target.
    if (action.task == "migrate_to" && supports(Feature::lasting_evidence) &&
        !accepts_actions(migration_target(action))) {
      continue;
    }
    if (action.task == "start") {
      end_guest(action.resource);  // Nothing of an earlier instance of a container remains.
    }
    if (action.task.starts_with("reload") && supports(Feature::lasting_evidence)) {
      cib::keep_role(document_, action.node, action.resource);
    }
    note_arrival(action);
    OrderedAction& kept = in_flight_[action.key] = action;
    if (!supports(Feature::full_history)) {
      kept.own_parameters.reset();
    }
    record_pending(action, sent);
  }
  ++position_;
}

void Replica::record_pending(const OrderedAction& action, WallTime sent) {
  if (action.resource.empty() || action.task == "cancel" || !leaves_pending_entry(action)) {
    return;
  }
  cib::OperationRecord record = pending_record(action, level_);
  record.last_rc_change = sent;
  cib::record_operation(document_, record);
}

void Replica::apply(const OperationResult& result, WallTime sent) {
  in_flight_.erase(result.action.key);
  ++position_;
  if (result.status == model::OperationStatus::cancelled) {
    cib::forget_operation(document_, result.action.node, result.action.resource, result.action.task,
                          result.action.interval);
    stop_connection_if_due(result.action.node);
    return;
  }
  // A connection moves with its migrate_from. Without that, this entry would cause a fencing.
  if (result.action.task == "migrate_to" && is_of_connection(result.action) &&
      supports(Feature::lasting_evidence)) {
    return;
  }
  cib::OperationRecord record = record_of(result.action, level_);
  record.rc = result.rc;
  record.op_status = static_cast<int>(result.status);
  record.call_id = result.call_id;
  record.exit_reason = result.exit_reason;
  record.last_rc_change = sent;
  record.exec_time = result.took;
  record.queue_time = result.queued;
  record.watched = result.watched;
  if (record.complete) {
    record.kinds = result.kinds;
  }
  cib::record_operation(document_, record);
  note_arrival(result.action);
  if (!is_expected(result, cib::expected_rc(result.action.key))) {
    record_failure(result, sent);
  }
  follow_survivor(result);
  follow_container(result);
  stop_connection_if_due(result.action.node);
}

void Replica::record_failure(const OperationResult& result, WallTime sent) {
  const OrderedAction& action = result.action;
  const bool counted = action.interval > Duration{0} || action.task == "promote" ||
                       action.task == "demote" || action.task == "start" || action.task == "stop";
  if (!counted) {
    return;
  }
  if (action.on_fail == "ignore") {  // shown, not counted
    cib::set_transient_attribute(document_, action.node,
                                 "last-failure-" + action.resource + "#" + action.task + "_" +
                                     std::to_string(action.interval.count()),
                                 seconds_text(sent));
    return;
  }
  const bool fatal_start =
      action.task == "start" && cib::cluster_option(document_, "start-failure-is-fatal") != "false";
  cib::count_failure(document_, action.node, action.resource, action.task, action.interval, sent,
                     fatal_start || action.task == "stop");
}

void Replica::apply(const OperationCancelled& cancelled) {
  in_flight_.erase(cancelled.key);
  cib::forget_operation(document_, cancelled.node, cancelled.resource, cancelled.operation,
                        cancelled.interval);
  stop_connection_if_due(cancelled.node);
  ++position_;
}

void Replica::apply(const OperationLost& lost, WallTime sent) {
  const auto found = in_flight_.find(lost.key);
  if (found == in_flight_.end()) {
    return;
  }
  OperationResult result;
  result.action = found->second;
  result.rc = model::kOcfErrGeneric;
  result.status = model::OperationStatus::timed_out;
  // This text is part of the replica's digest, so all releases must write the same one.
  result.exit_reason = "no answer from " + result.action.node;
  result.took = result.action.timeout;
  const RemoteNode* node = remote(result.action.node);
  const bool awaits_session = supports(Feature::absent_nodes) && is_probe(result.action) &&
                              node != nullptr && node->state == RemoteNode::State::searching;
  if (result.action.resource.empty() || result.action.task == "cancel" || awaits_session) {
    in_flight_.erase(found);
    ++position_;
    return;
  }
  apply(result, sent);
}

void Replica::apply_shutdown(std::uint32_t from, WallTime sent) {
  cib::set_transient_attribute(document_, members_.at(from).name, "shutdown", seconds_text(sent));
  ++position_;
}

void Replica::apply_leaving(std::uint32_t from) {
  Member& member = members_.at(from);
  member.leaving = true;
  abandon_actions(member.name);
  if (!stays_behind(member)) {
    take_as_gone(from, member);
  }
  ++position_;
}

Status Replica::list_node(const model::Node& node, WallTime sent) {
  if (node.name.empty() || cib::lists_node(document_, node.name)) {
    return Done{};
  }
  const cib::Edit entry{.kind = cib::Edit::Kind::create,
                        .path = "/cib/configuration/nodes",
                        .xml = "<node id=\"" + std::to_string(node.id) + "\" uname=\"" +
                               escaped_attribute(node.name) + "\"/>",
                        .attributes = {},
                        .before = {}};
  Status done = document_.apply({entry}, {.client = "mainstayd", .user = "", .node = ""}, sent);
  configuration_changed();
  return done ? std::move(done) : Status(within("cannot add node " + node.name, done.error()));
}

/// A configuration from elsewhere may know none of our nodes, but without its nodes a cluster would
/// stop everything.
void Replica::list_nodes(WallTime sent) {
  for (const model::Node& node : facts_.configured) {
    static_cast<void>(list_node(node, sent));  // the next Facts try again, and say why it fails
  }
}

void Replica::update_presence(const model::Node& node, bool present, WallTime sent) {
  cib::NodeStateUpdate update;
  update.id = std::to_string(node.id);
  update.uname = node.name;
  update.in_ccm = present && !is_written_off(node.name);
  if (supports(Feature::full_history)) {
    update.seen = sent;
  }
  if (!members_.contains(node.id) && !lost_.contains(node.id)) {
    update.crmd_online = false;
    update.join = "down";
  }
  cib::update_node_state(document_, update);
}

Status Replica::apply(const Facts& facts, WallTime sent) {
  facts_ = facts;
  note_accepted();
  document_.set_attribute("have-quorum", facts.quorate ? "1" : "0");
  document_.set_attribute("dc-uuid", std::to_string(facts.dc));
  suspect_strangers(facts.hosts);
  judge_lost(facts.hosts);
  Status done = Done{};
  for (const model::Node& node : facts.configured) {
    // A node that enters the nodelist of a running cluster has never run anything in it.
    const bool is_added = !configured_.empty() && !configured_.contains(node.id) &&
                          !cib::lists_node(document_, node.name);
    Status listed = list_node(node, sent);
    if (is_added) {
      take_as_down(node);
    }
    if (!listed) {
      done = std::move(listed);
    }
    const bool present = contains(facts.hosts, node.id);
    if (present) {
      known_.insert(node.id);
    }
    // A host that was never seen has no state: the scheduler treats it as unseen.
    if (known_.contains(node.id)) {
      update_presence(node, present, sent);
    }
  }
  if (supports(Feature::clean_new_nodes)) {
    configured_.clear();
    for (const model::Node& node : facts.configured) {
      configured_.insert(node.id);
    }
  }
  ++position_;
  return done;
}

}  // namespace mainstay::controller

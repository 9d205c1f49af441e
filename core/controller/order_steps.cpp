// SPDX-License-Identifier: Apache-2.0
// Ordered messages: every member does the same to its replica; then the one whom it concerns acts.
#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/change_text.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"
#include "core/model/agent_report.h"

namespace mainstay::controller {
namespace {

/// After this time a change that is not known to be durable is answered with a warning.
constexpr Duration kAnswerTimeout{30'000};

bool touches(const cib::Change& change, std::string_view section) {
  return std::any_of(change.begin(), change.end(),
                     [section](const cib::Edit& edit) { return edit.path.starts_with(section); });
}

bool removes(const cib::Change& change) {
  using Kind = cib::Edit::Kind;
  return std::any_of(change.begin(), change.end(), [](const cib::Edit& edit) {
    return edit.kind == Kind::remove || edit.kind == Kind::remove_all || edit.kind == Kind::replace;
  });
}

/// Frequent messages that leave the RestartRecord as it is, or that a PlanReport follows.
bool is_routine(const Message& message) {
  const auto* result = std::get_if<OperationResult>(&message);
  return result != nullptr
             ? is_expected(*result, cib::expected_rc(result->action.key))
             : std::holds_alternative<RunActions>(message) ||
                   std::holds_alternative<RemoteReport>(message) ||
                   std::holds_alternative<RemoteConnected>(message) ||
                   std::holds_alternative<RemoteUnreachable>(message) ||
                   std::holds_alternative<Echo>(message) || std::holds_alternative<Stored>(message);
}

cib::AffectedValues affected_values(const cib::Document& document, const EditCib& edit) {
  return {document, edit.change};
}
cib::AffectedValues affected_values(const cib::Document& document, const SwapCib&) {
  return cib::AffectedValues(document);
}

bool may_configure(const EditCib& edit) {
  return !std::ranges::all_of(
      edit.change, [](const cib::Edit& each) { return each.path.starts_with("/cib/status"); });
}
bool may_configure(const SwapCib&) {
  return true;
}

std::string change_summary(const EditCib& edit) {
  return cib::change_text(edit.change);
}
std::string change_summary(const SwapCib&) {
  return "replace the configuration";
}

}  // namespace

/// What any valid message shows beside its content.
void Controller::State::observe(std::uint32_t from, const Envelope& envelope) {
  if (!is_routine(envelope.message)) {
    members_may_differ_ = true;
    review_restart_record(std::holds_alternative<OperationResult>(envelope.message));
  }
  const bool has_senders_time = std::holds_alternative<Echo>(envelope.message) ||
                                std::holds_alternative<Facts>(envelope.message);
  if (has_senders_time && from != self_.id && !behind_ && deferred_.empty() &&
      replica_.supports(Feature::heartbeats)) {
    clocks_.observe(from, envelope.sent - now_.wall);
  }
}

void Controller::State::receive(std::uint32_t from, Envelope envelope) {
  const bool joining = std::holds_alternative<Offer>(envelope.message) ||
                       std::holds_alternative<EndRound>(envelope.message) ||
                       std::holds_alternative<Snapshot>(envelope.message);
  if (auto* receiving = std::get_if<Receiving>(&phase_); receiving != nullptr && !joining) {
    receiving->after.emplace_back(from, std::move(envelope));
    if (receiving->after.size() > Receiving::kMaxKept) {
      note(LogLevel::error, "sync_overflow",
           "too many messages arrived while waiting for the cluster state; requesting it again");
      begin_round(ballot_ + 1);
    }
    return;
  }
  if (!joining) {
    const auto member = replica_.members().find(from);
    if ((!is<InCluster>() && !is<Solo>()) || member == replica_.members().end() ||
        member->second.session != envelope.session) {
      return;  // said before its sender took over our state, or in another part of the cluster
    }
    observe(from, envelope);
  }
  std::visit([&](const auto& message) { act(from, envelope.sent, message); }, envelope.message);
  apply_connection_results(from, envelope.sent);
}

void Controller::State::act(std::uint32_t from, WallTime, const Offer& message) {
  receive_offer(from, message);
}

void Controller::State::act(std::uint32_t, WallTime, const Snapshot& message) {
  receive_snapshot(message);
}

void Controller::State::answer_change(std::uint32_t from, std::uint64_t request, const Status& done,
                                      bool is_configuration) {
  if (done) {
    dc_.replan();
    align_monitors_with_history();
  }
  if (request == 0 || from != self_.id) {
    return;
  }
  if (!done) {
    emit(clients_.refused(request, done.error()));
    return;
  }
  if (is_configuration) {
    clients_.await_storage(request, cib().version(), now_.steady + kAnswerTimeout);
  } else {
    emit(clients_.done(request, cib().version().text()));
  }
}

/// Only the node of the client audits a change, so only that node compares the values.
template <class Request>
Status Controller::State::apply_and_record(std::uint32_t from, WallTime sent,
                                           const Request& message) {
  std::optional<cib::AffectedValues> before;
  if (from == self_.id && message.request != 0) {
    before = affected_values(cib(), message);
  }
  const FormerRelations::Snapshot relations =
      may_configure(message) ? dc_.relations_before_change() : nullptr;
  Status done = replica_.apply(message, sent);
  dc_.relations_may_differ(relations);
  if (done && before) {
    emit(ValuesChanged{message.request, before->changes_to(affected_values(cib(), message))});
  }
  if (std::string summary = done ? change_summary(message) : ""; !summary.empty()) {
    add_to_history(model::observed::CibChanged{message.origin.user, name_of(from),
                                               cib().version().text(), std::move(summary)});
  }
  return done;
}

void Controller::State::act(std::uint32_t from, WallTime sent, const EditCib& message) {
  const std::string before = replica_.config_digest();
  const bool was_busy = !is_idle();  // a deleted resource may not have been probed here yet
  const Status done = apply_and_record(from, sent, message);
  if (from == self_.id && message.request == 0) {
    dc_.own_edit_applied(message.change, done);
  }
  if (done && (touches(message.change, "/cib/status") || (was_busy && removes(message.change)))) {
    emit(ListStarted{});
    remotes_.align_all();
  }
  // An edit that changes nothing still depends on the earlier change that it repeats.
  answer_change(from, message.request, done,
                replica_.config_digest() != before ||
                    touches(message.change, "/cib/configuration") || !message.once.empty());
}

void Controller::State::act(std::uint32_t from, WallTime sent, const SwapCib& message) {
  if (!is_idle()) {
    emit(ListStarted{});  // as for an edit that deletes a resource
    remotes_.align_all();
  }
  answer_change(from, message.request, apply_and_record(from, sent, message), true);
}

void Controller::State::act(std::uint32_t, WallTime sent, const RunActions& message) {
  replica_.apply(message, sent);
  record_withdrawals(message);
  for (const OrderedAction& action : message.actions) {
    const bool waits = replica_.in_flight().contains(action.key);
    if (dc_.delivered(action.key) && !waits) {
      // Any other action was dropped because its node is not a member, and has not happened.
      const bool done = only_changes_status(action);
      dc_.finish(action.key, done);
      if (!done) {
        dc_.action_dropped(action);
      }
    }
    if (only_changes_status(action)) {
      remotes_.align(action.node);
    }
    if (is_of_connection(action) && replica_.supports(Feature::remote_nodes)) {
      continue;
    }
    if (waits && remotes_.holds(action.node)) {
      remotes_.send(action.node, link::Run{action});
    }
    if (waits) {
      note_arrival(action);
    }
    if (waits && action.node == self_.name) {
      run_here(action);
    }
  }
  if (std::any_of(message.actions.begin(), message.actions.end(), only_changes_status)) {
    align_monitors_with_history();
  }
}

void Controller::State::note_arrival(const OrderedAction& action) {
  if (is_of_connection(action)) {
    return;
  }
  if (migration_target(action) == self_.name) {
    arriving_.insert(action.resource);
    record_may_differ_ = true;
  }
  if (action.task == "migrate_to") {
    std::erase_if(migrations_,
                  [&](const Migration& old) { return old.resource == action.resource; });
    migrations_.insert({action.resource, action.node, migration_target(action)});
    record_may_differ_ = true;
  }
}

/// The plan orders the target's actions after the end of the migration. Only a probe that was
/// already in flight can end before it.
void Controller::State::settle_migration(const OrderedAction& ended) {
  const auto is_migration = [&](const auto& entry) {
    return entry.second.task == "migrate_to" && entry.second.resource == ended.resource;
  };
  if (ended.interval == Duration{0} && ended.task != "notify" &&
      std::ranges::count(migrations_, ended.resource, &Migration::resource) > 0 &&
      std::ranges::none_of(replica_.in_flight(), is_migration)) {
    migrations_ = after_result(migrations_, ended.resource, ended.node);
    record_may_differ_ = true;
  }
}

void Controller::State::run_here(const OrderedAction& action) {
  // The DC may have planned a start before it received the request to shut down.
  if (behind_ || (departure_ && (action.task == "start" || action.task == "promote"))) {
    refuse_here(action);
    return;
  }
  if (action.task == "do_shutdown") {
    begin_departure();
    departure_->stage = Departure::Stage::released;
    return;
  }
  if (action.task == "cancel") {
    std::vector<Effect> effects;
    OperationCancelled cancelled = local_.cancel(action, effects);
    emit(std::move(effects));
    send(std::move(cancelled));
    return;
  }
  if (action.resource.empty()) {
    note(LogLevel::warning, "action_unknown",
         "the DC requested an action that this node does not support; treating it as failed. Check "
         "that all nodes run the same release",
         {{"action", describe(action)}});
    send(OperationLost{action.key});
    return;
  }
  emit(local_.order(action, now_.steady));
  if (auto assumed = local_.assumed(action)) {
    send(std::move(*assumed));
  }
}

/// The DC plans anew, and orders what is still wanted.
void Controller::State::refuse_here(const OrderedAction& action) {
  OperationResult refused;
  refused.action = action;
  refused.status = model::OperationStatus::cancelled;
  send(std::move(refused));
}

void Controller::State::note_result(const OperationResult& result) {
  const bool good = is_expected(result, cib::expected_rc(result.action.key));
  const bool probe = result.action.task == "monitor" && result.action.interval == Duration{0};
  if (result.status == model::OperationStatus::cancelled) {
    return;
  }
  const model::ResourceEvent event{.node = result.action.node,
                                   .resource = result.action.resource,
                                   .task = result.action.task,
                                   .interval = result.action.interval,
                                   .expected_rc = cib::expected_rc(result.action.key),
                                   .rc = result.rc,
                                   .status = result.status,
                                   .took = result.took};
  const bool is_own = result.action.node == self_.name || remotes_.holds(result.action.node);
  emit(Happened{event, is_own});
  add_to_history(
      model::observed::ActionEnded{event, result.exit_reason, result.action.on_fail == "ignore"});
  if (!is_own) {
    return;
  }
  LogFields fields{{"resource", result.action.resource},
                   {"action", result.action.task},
                   {"rc", std::to_string(result.rc)},
                   {"took_ms", std::to_string(result.took.count())}};
  if (result.action.node != self_.name) {
    fields.emplace_back("node", result.action.node);
  }
  if (!result.exit_reason.empty()) {
    fields.emplace_back("reason", result.exit_reason);
  }
  note(good || probe ? LogLevel::info : LogLevel::warning,
       good || probe ? "action_ended" : "action_failed",
       good || probe ? "action completed" : "action failed", std::move(fields));
}

/// One node does for all.
void Controller::State::tell_of_attribute(const std::string& node, const std::string& name) {
  if (!is_dc() || replica_.is_private(name)) {
    return;
  }
  model::AttributeEvent event{
      .node = {.id = 0, .name = node}, .name = name, .value = replica_.attribute(node, name)};
  for (const auto& [id, member] : replica_.members()) {
    if (member.name == node) {
      event.node.id = id;
    }
  }
  emit(Happened{std::move(event)});
}

void Controller::State::act(std::uint32_t, WallTime sent, const OperationResult& message) {
  const OrderedAction& action = message.action;
  const std::string count =
      formatted("fail-count-{}#{}_{}", action.resource, action.task, action.interval.count());
  const bool may_count = !is_expected(message, cib::expected_rc(action.key));
  const auto failures = may_count ? replica_.attribute(action.node, count) : std::nullopt;
  replica_.apply(message, sent);
  if (may_count && replica_.attribute(action.node, count) != failures) {
    tell_of_attribute(action.node, count);
  }
  settle_migration(action);
  note_result(message);
  dc_.take_result(message);
}

void Controller::State::act(std::uint32_t, WallTime, const OperationCancelled& message) {
  replica_.apply(message);
  const bool wanted = dc_.wanted_action(message.key) != nullptr;
  dc_.finish(message.key, true);
  if (!wanted) {
    dc_.replan();
  }
}

void Controller::State::act(std::uint32_t, WallTime sent, const OperationLost& message) {
  const auto lost = replica_.in_flight().find(message.key);
  if (lost != replica_.in_flight().end() && is_of_connection(lost->second) &&
      replica_.supports(Feature::remote_nodes)) {
    return;  // It ends with the search for its node, or with the actions there.
  }
  if (lost != replica_.in_flight().end()) {
    note(LogLevel::error, "action_lost",
         "no result was received for an action; treating it as failed",
         {{"action", describe(lost->second)}});
    if (const OrderedAction& action = lost->second;
        !action.resource.empty() && action.task != "cancel") {
      add_to_history(model::observed::ActionEnded{{.node = action.node,
                                                   .resource = action.resource,
                                                   .task = action.task,
                                                   .interval = action.interval,
                                                   .rc = model::kOcfErrGeneric,
                                                   .status = model::OperationStatus::timed_out},
                                                  "no result was received"});
    }
  }
  replica_.apply(message, sent);
  dc_.finish(message.key, false);
  dc_.replan();
}

void Controller::State::act(std::uint32_t from, WallTime, const NodeAttribute& message) {
  const std::uint64_t before = replica_.position();
  if (message.request != 0 && from == self_.id) {
    emit(ValuesChanged{
        message.request,
        {cib::masked({"node " + message.node, message.name,
                      replica_.attribute(message.node, message.name), message.value})}});
  }
  const bool changed = replica_.apply(message);
  const bool is_held = !changed && message.dampening > Duration{0};
  const auto value = is_held ? message.value : replica_.attribute(message.node, message.name);
  if (changed && !model::is_agent_report(message.name)) {
    note(LogLevel::info, "attribute_changed", "node attribute changed",
         {{"node", message.node}, {"name", message.name}, {"value", value.value_or("(deleted)")}});
    tell_of_attribute(message.node, message.name);
    if (replica_.position() != before) {
      dc_.attribute_changed(message.node, message.name);
    }
  }
  const bool counted = value != message.value;
  if ((message.request != 0 || counted) && message.node == self_.name) {
    attributes_.adopt(message.name, value, replica_.is_private(message.name));
  }
  if (message.request != 0 || counted) {
    remotes_.send(message.node, link::Adopt{message.name, value.has_value(), value.value_or(""),
                                            replica_.is_private(message.name)});
  }
  if (message.request != 0 && from == self_.id) {
    emit(clients_.done(message.request));
  }
}

void Controller::State::act(std::uint32_t from, WallTime sent, const WriteDampened& message) {
  for (const NodeAttribute& update : replica_.take_dampened(message)) {
    act(from, sent, update);
  }
}

void Controller::State::act(std::uint32_t from, WallTime sent, const ShutdownNode&) {
  note(LogLevel::notice, "shutdown_requested", "node requested shutdown",
       {{"node", name_of(from)}});
  replica_.apply_shutdown(from, sent);
  tell_of_attribute(name_of(from), "shutdown");
  dc_.replan();
}

void Controller::State::act(std::uint32_t from, WallTime, const Leaving&) {
  replica_.apply_leaving(from);
  dc_.replan();
  if (from == self_.id) {
    leave("");
  }
}

void Controller::State::act(std::uint32_t, WallTime sent, const Facts& message) {
  const bool of_this_view =
      std::equal(message.hosts.begin(), message.hosts.end(), view_.hosts.begin(), view_.hosts.end(),
                 [](const auto& one, const auto& other) { return one.id == other.id; });
  auto* cluster = std::get_if<InCluster>(&phase_);
  const bool admits = cluster != nullptr && cluster->admission && !cluster->admission->overdue;
  if ((!of_this_view || admits) && replica_.supports(Feature::view_bound_facts)) {
    return;  // said before somebody came or went, of which the DC tells next
  }
  if (cluster != nullptr && !admits) {
    take_authority_from(message);
  }
  const Status done = replica_.apply(message, sent);
  if (!done) {
    note(LogLevel::warning, "node_not_listed",
         "cannot add a node to the CIB; no resource can run on that node. Compare the nodes in the "
         "CIB with corosync.conf",
         {{"reason", done.error().context}});
  }
  record_watchdog();
  dc_.replan();
}

void Controller::State::act(std::uint32_t, WallTime, const PlanReport& message) {
  replica_.apply(message);
}

void Controller::State::act(std::uint32_t, WallTime, const GiveUp& message) {
  replica_.apply(message);
  dc_.give_up_delivered(message.node);
  dc_.replan();
}

void Controller::State::act(std::uint32_t, WallTime, const EndRound& message) {
  end_round(message);
}

void Controller::State::act(std::uint32_t from, WallTime, const Echo& message) {
  if (from == self_.id && message.number >= barrier_) {
    behind_ = false;
  }
  if (from == self_.id && agents_changed_before_ && message.number >= *agents_changed_before_ &&
      synced()) {
    agents_changed_before_.reset();
    forget_missing_agents();
  }
}

void Controller::State::align_monitors_with_history() {
  if (local_.recurring() == 0) {
    return;
  }
  emit(local_.keep_only([this](const OrderedAction& action) {
    return replica_.in_flight().contains(action.key) ||
           cib::has_recurring_history(cib(), self_.name, action.resource, action.task,
                                      action.interval);
  }));
  local_.report_again([this](const std::string& resource) {
    return !cib::has_failed(cib(), self_.name, resource);
  });
}

}  // namespace mainstay::controller

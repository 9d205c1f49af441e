// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/action_handler.h"

#include <utility>

#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/kept_failures.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {

void ActionHandler::apply(WallTime sent, const RunActions& message) {
  parts_.local.prepare(message.actions);
  parts_.replica.apply(message, sent);
  parts_.history.record_withdrawals(message);
  for (const DispatchedAction& action : message.actions) {
    const bool is_check = is_node_check(action);
    const bool waits = is_check || node_.in_flight().contains(action.key);
    if (parts_.dc.delivered(action) && !waits) {
      // Any other action was dropped because its node is not a member, and has not happened.
      const bool done = only_changes_status(action);
      parts_.dc.finish(action.key, done);
      if (!done) {
        parts_.dc.action_dropped(action);
      }
    }
    if (only_changes_status(action)) {
      parts_.sessions.align(action.node);
    }
    if (waits && !is_of_connection(action)) {
      dispatch(action, is_check);
    }
  }
  for (const DispatchedAction& action : message.actions) {
    if (only_changes_status(action)) {
      parts_.local.align_monitors_with_history(action.resource);  // It covers a clone's instances.
    }
  }
}

void ActionHandler::dispatch(const DispatchedAction& action, bool is_check) {
  if (parts_.sessions.holds(action.node)) {
    parts_.sessions.send(action.node, link::Run{action});
  }
  if (!is_check) {
    parts_.migrations.note_action(action);
  }
  if (action.node == node_.self().name) {
    parts_.local.run(action);
  }
}

void ActionHandler::note_result(const OperationResult& result) {
  const bool good = is_expected(result);
  const bool probe = result.action.task == Task::monitor && result.action.interval == Duration{0};
  if (result.status == model::OperationStatus::cancelled) {
    return;
  }
  const model::ResourceEvent event{.node = result.action.node,
                                   .resource = result.action.resource,
                                   .task = result.action.task.name(),
                                   .interval = result.action.interval,
                                   .expected_rc = cib::expected_rc(result.action.key),
                                   .rc = result.rc,
                                   .status = result.status,
                                   .took = result.took};
  const bool is_own =
      result.action.node == node_.self().name || parts_.sessions.holds(result.action.node);
  node_.emit(PublishEvent{event, is_own});
  parts_.history.add(
      model::observed::ActionEnded{event, result.exit_reason, result.action.on_fail == "ignore"});
  if (!is_own) {
    return;
  }
  LogFields fields{{"resource", result.action.resource},
                   {"action", result.action.task.name()},
                   {"rc", std::to_string(result.rc)},
                   {"took_ms", std::to_string(result.took.count())}};
  if (result.action.node != node_.self().name) {
    fields.emplace_back("node", result.action.node);
  }
  if (!result.exit_reason.empty()) {
    fields.emplace_back("reason", result.exit_reason);
  }
  if (result.failure_kind == model::FailureKind::impaired) {
    node_.note(LogLevel::warning, "resource_impaired",
               "a resource is active, but its node lacks something that it requires",
               std::move(fields));
    return;
  }
  node_.note(good || probe ? LogLevel::info : LogLevel::warning,
             good || probe ? "action_ended" : "action_failed",
             good || probe ? "action completed" : "action failed", std::move(fields));
}

/// If a resource has lost its role while its daemon restarted, that is a failure. The probe is
/// recorded with that role, so that the monitor reports the failure and its on-fail applies.
std::optional<int> ActionHandler::lost_role(const OperationResult& result) const {
  const DispatchedAction& action = result.action;
  if (!is_probe(action) ||
      !(is_expected(result, model::kOcfNotRunning) || is_expected(result, model::kOcfOk))) {
    return std::nullopt;
  }
  const std::optional<int> role = cib::kept_role(node_.cib(), action.node, action.resource);
  return role == result.rc ? std::nullopt : role;
}

void ActionHandler::apply(WallTime sent, const OperationResult& message) {
  if (is_node_check(message.action)) {
    parts_.dc.take_check(message);
  } else {
    const auto has_outage = [&] {
      return node_.is_dc() &&
             cib::transient_attribute(node_.cib(), message.action.node,
                                      model::outage_attribute(message.action.resource));
    };
    const bool had_outage = has_outage();
    if (const std::optional<int> role = lost_role(message)) {
      OperationResult unchanged = message;
      unchanged.rc = *role;
      record(sent, unchanged);
    } else if (message.failure_kind == model::FailureKind::impaired) {
      record(sent, as_intact(message));
    } else {
      record(sent, message);
    }
    if (has_outage() != had_outage) {
      parts_.dc.replan();
    }
  }
}

void ActionHandler::record(WallTime sent, const OperationResult& message) {
  const DispatchedAction& action = message.action;
  const std::string count =
      cib::fail_count_name(cib::failure_key(action.resource, action.task.name(), action.interval));
  const bool may_count = !is_expected(message);
  const auto failures = may_count ? node_.attributes().value(action.node, count) : std::nullopt;
  const bool shows_failure = parts_.replica.apply(message, sent);
  if (may_count && node_.attributes().value(action.node, count) != failures) {
    parts_.attributes.announce(action.node, count);
  }
  parts_.migrations.note_end(action);
  note_result(message);
  parts_.dc.take_result(message);
  if (shows_failure) {
    parts_.dc.replan();
  }
}

void ActionHandler::apply(const OperationCancelled& message) {
  parts_.replica.apply(message);
  const bool wanted = parts_.dc.awaits(message.key);
  parts_.dc.finish(message.key, true);
  if (!wanted) {
    parts_.dc.replan();
  }
}

void ActionHandler::apply(WallTime sent, const OperationLost& message) {
  const auto lost = node_.in_flight().find(message.key);
  if (lost != node_.in_flight().end() && is_of_connection(lost->second)) {
    return;  // It ends with the search for its node, or with the actions there.
  }
  if (lost != node_.in_flight().end()) {
    node_.note(LogLevel::error, "action_lost",
               "no result was received for an action; treating it as failed",
               {{"action", describe(lost->second)}});
    if (const DispatchedAction& action = lost->second;
        !action.resource.empty() && action.task != Task::cancel) {
      parts_.history.add(model::observed::ActionEnded{{.node = action.node,
                                                       .resource = action.resource,
                                                       .task = action.task.name(),
                                                       .interval = action.interval,
                                                       .rc = model::kOcfErrGeneric,
                                                       .status = model::OperationStatus::timed_out},
                                                      "no result was received"});
    }
  }
  parts_.replica.apply(message, sent);
  parts_.dc.finish(message.key, false);
  parts_.dc.replan();
}

}  // namespace mainstay::controller

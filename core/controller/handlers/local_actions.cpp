// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/local_actions.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/cib/unfinished.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

/// Most actions of native agents end within this time.
constexpr Duration kQuickAction{5};
/// The results of so many actions are worth a longer delay.
constexpr std::size_t kManyActions = 16;
constexpr Duration kLongestDelay{20};

}  // namespace

/// The DC may have planned a start before it received the request to shut down.
bool LocalActions::must_refuse(const DispatchedAction& action) const {
  return node_.place().is_behind() ||
         (parts_.departure.is_leaving() &&
          (action.task == Task::start || action.task == Task::promote));
}

void LocalActions::prepare(const std::vector<DispatchedAction>& actions) {
  for (const DispatchedAction& action : actions) {
    if (action.node != node_.self().name || is_of_connection(action)) {
      continue;
    }
    if (is_chained(action)) {
      chained_.add(action);
    } else if (changes_state(action.task)) {
      hand_back(chained_.release(action.resource).monitors);
    }
    // The history must keep the role and the parameters of the running resource.
    if (must_refuse(action) && (changes_state(action.task) || is_reload(action.task))) {
      node_.send_edit(
          {cib::pending_reversal(node_.cib(), action.node, action.resource, action.key)});
    }
  }
}

void LocalActions::run(const DispatchedAction& action) {
  if (is_chained(action)) {
    return;
  }
  if (must_refuse(action)) {
    refuse(action);
    return;
  }
  if (action.task == Task::do_shutdown) {
    parts_.departure.release();
    return;
  }
  if (action.task == Task::cancel) {
    std::vector<Effect> effects;
    OperationCancelled cancelled = parts_.local.cancel(action, effects);
    node_.emit(std::move(effects));
    // The next action of the resource also waits for its notification.
    const bool is_notified = std::ranges::any_of(node_.in_flight(), [&](const auto& entry) {
      const DispatchedAction& other = entry.second;
      return other.task == Task::notify && other.node == action.node &&
             other.resource == action.resource;
    });
    node_.send_within(std::move(cancelled), is_notified ? kLongestDelay : Duration{0});
    return;
  }
  if (action.resource.empty()) {
    node_.note(
        LogLevel::warning, "action_unknown",
        "the DC requested an action that this node does not support; treating it as failed. Check "
        "that all nodes run the same release",
        {{"action", describe(action)}});
    node_.send(OperationLost{action.key});
    return;
  }
  begin(action);
}

void LocalActions::begin(DispatchedAction action) {
  action.meta.erase(kAfterStart);
  last_begun_ = node_.now().steady;
  node_.emit(parts_.local.order(action, node_.now().steady));
  if (auto assumed = parts_.local.assumed(action)) {
    report(std::move(*assumed));
  }
}

/// Sends a result. The end of a start also decides on its chained monitors.
void LocalActions::report(OperationResult result) {
  const auto [monitors, is_outdated] = chained_.release_after(result.action);
  const bool runs_monitors = is_expected(result) && !is_outdated && !node_.place().is_behind();
  const Duration patience = runs_monitors && !monitors.empty()
                                ? std::max(patience_of(result), kQuickAction)
                                : patience_of(result);
  node_.send_within(std::move(result), patience);
  if (!runs_monitors) {
    hand_back(monitors);
    return;
  }
  for (const DispatchedAction& monitor : monitors) {
    if (node_.in_flight().contains(monitor.key)) {
      begin(monitor);
    }
  }
}

/// A good result waits for those that are likely to follow soon.
Duration LocalActions::patience_of(const OperationResult& result) const {
  const bool is_good = (is_expected(result) || has_found_active(result)) &&
                       result.failure_kind == model::FailureKind::ordinary;
  const std::size_t outstanding = parts_.local.awaited();
  if (!is_good || outstanding == 0) {
    return Duration{0};
  }
  return outstanding >= kManyActions || node_.holds_messages()
             ? kLongestDelay
             : last_begun_ + kQuickAction - node_.now().steady;
}

void LocalActions::hand_back(const std::vector<DispatchedAction>& monitors) {
  for (const DispatchedAction& monitor : monitors) {
    if (node_.in_flight().contains(monitor.key)) {
      refuse(monitor);
    }
  }
}

/// The DC computes a new transition, which repeats the action if it is still required.
void LocalActions::refuse(const DispatchedAction& action) {
  OperationResult refused;
  refused.action = action;
  refused.status = model::OperationStatus::cancelled;
  report(std::move(refused));
}

void LocalActions::finished(const model::ActionOutcome& outcome) {
  std::vector<Effect> effects;
  std::optional<OperationResult> result =
      parts_.local.finished(outcome, node_.now().steady, effects);
  node_.emit(std::move(effects));
  // A live migration does not need the target's agent. "Not installed" would count as stopped.
  if (result && is_probe(result->action) && result->rc == model::kOcfErrInstalled &&
      parts_.migrations.arriving().contains(result->action.resource)) {
    result->status = model::OperationStatus::done;
    result->rc = model::kOcfErrGeneric;
  }
  // Only the cluster's plan ensures that the action follows the end of the migration.
  if (result && node_.is<InCluster>() && result->action.interval == Duration{0} &&
      result->action.task != Task::notify && !is_node_check(result->action) &&
      is_expected(*result)) {
    parts_.migrations.note_settled_here(result->action.resource);
  }
  if (result && (node_.is<InCluster>() || node_.is<LocalShutdown>())) {
    report(std::move(*result));
  }
}

/// No plan probes a deleted resource whose history was erased, by a join or by a refresh.
void LocalActions::probe_forgotten(const std::vector<std::string>& started) {
  for (const std::string& resource : cib::undefined_resources(node_.cib(), started)) {
    if (cib::has_history(node_.cib(), node_.self().name, resource) ||
        cib::awaits_release(node_.cib(), node_.self().name, resource)) {
      continue;
    }
    node_.emit(parts_.local.order(probe_of_started(resource, node_.self().name, "0:0:7:" + uuid_),
                                  node_.now().steady));
  }
}

void LocalActions::align_monitors_with_history(std::string_view prefix) {
  if (parts_.local.recurring() == 0) {
    return;
  }
  node_.emit(parts_.local.keep_only(
      [this](const DispatchedAction& action) {
        return node_.in_flight().contains(action.key) ||
               cib::has_recurring_history(node_.cib(), node_.self().name, action.resource,
                                          action.task.name(), action.interval);
      },
      prefix));
  parts_.local.report_again(
      [this](const std::string& resource) {
        return !cib::has_failed(node_.cib(), node_.self().name, resource);
      },
      prefix);
}

/// A failure may still be on its way to the CIB, so the next heartbeat triggers a second look.
void LocalActions::review_agents() {
  forget_missing_agents();
  agents_changed_before_ = parts_.contact.next_barrier();
}

void LocalActions::barrier_returned(std::uint64_t number) {
  if (agents_changed_before_ && number >= *agents_changed_before_ && node_.synced()) {
    agents_changed_before_.reset();
    forget_missing_agents();
  }
}

/// The resources whose agents were missing are probed again.
void LocalActions::forget_missing_agents() {
  cib::Change forget =
      node_.synced() ? cib::forget_not_installed(node_.cib(), node_.self().name) : cib::Change{};
  if (!forget.empty()) {
    node_.send_edit(std::move(forget));
  }
}

}  // namespace mainstay::controller

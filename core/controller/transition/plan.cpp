// SPDX-License-Identifier: Apache-2.0
// See plan.h.
#include "core/controller/transition/plan.h"

#include <optional>
#include <set>
#include <utility>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/controller/replica/operation_records.h"
#include "core/controller/transition/migration_order.h"
#include "core/controller/transition/probe_order.h"
#include "core/controller/transition/unseen_order.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

enum class Assume { never_there, running, started, stopped, unpromoted, promoted };

/// The action whose success implies that state.
const char* task_of(Assume what) {
  switch (what) {
    case Assume::never_there:
      return "monitor";
    case Assume::running:
    case Assume::started:
      return "start";
    case Assume::stopped:
      return "stop";
    case Assume::unpromoted:
      return "demote";
    case Assume::promoted:
      return "promote";
  }
  return "";
}

/// Of a start, stop, demotion or promotion.
Assume result_of(const DispatchedAction& action) {
  if (action.task == "start") {
    return Assume::started;
  }
  if (action.task == "stop") {
    return Assume::stopped;
  }
  return action.task == "demote" ? Assume::unpromoted : Assume::promoted;
}

/// In Pacemaker's history, a pending operation implies either no state or a wrong one. This records
/// the state explicitly.
void assume(cib::Document& document, const DispatchedAction& pending, Assume what) {
  const bool before = what == Assume::never_there || what == Assume::running;
  cib::OperationRecord record;
  record.node = pending.node;
  record.resource = pending.resource;
  record.agent = pending.agent;
  record.operation = task_of(what);
  record.rc = what == Assume::never_there ? model::kOcfNotRunning : model::kOcfOk;
  record.transition_key = formatted("0:0:{}:{}", record.rc, std::string(36, '0'));
  record.parameters = pending.parameters;
  // Before or after everything else known.
  record.call_id = before ? 0 : 1'000'000'000;
  cib::record_operation(document, record);
}

/// Such an action begins after the recovery from an earlier failure. The history shows that only
/// when the action has ended, because its pending entry replaces the stop of the recovery.
/// Pacemaker never sees that state: it runs the scheduler only when nothing is in flight.
bool follows_recovery(const DispatchedAction& action) {
  return is_activation(action.task);
}

/// Writes the states from which the actions in flight began into the copy that `assumed` returns.
/// Returns those actions whose success must be assumed instead if the graph lacks them.
InFlight assume_states(const cib::Document& document, const InFlight& in_flight,
                       const std::function<cib::Document&()>& assumed) {
  InFlight undecided;  // may be wanted still or not
  for (const auto& [key, action] : in_flight) {
    if (is_unrecorded(document, action)) {
      cib::record_operation(assumed(), pending_record(action));
    }
    if (action.task == "stop" && !action.resource.empty()) {
      if (cib::has_migrated(document, action.resource, action.node)) {
        assume(assumed(), action, Assume::stopped);  // else it would seem to run twice
        continue;
      }
      undecided[key] = action;
      assume(assumed(), action, Assume::running);
    } else if (follows_recovery(action) &&
               cib::has_failed(document, action.node, action.resource)) {
      cib::forget_failure(assumed(), action.node, action.resource);
    }
    if (action.task == "start" && !is_of_connection(action)) {
      undecided[key] = action;
      assume(assumed(), action, Assume::stopped);  // else its group or clone would count as started
    }
    if (action.task == "promote") {
      undecided[key] = action;
      assume(assumed(), action, Assume::unpromoted);  // else nothing would wait for it
    }
    if (action.task == "demote") {
      undecided[key] = action;  // if it is not wanted, nothing may count on the promoted role
    }
    if (action.task == "migrate_from") {
      assume(assumed(), action, Assume::never_there);  // else its target would be probed
    }
  }
  return undecided;
}

/// When a guest restarts, Pacemaker's graph repeats each monitor that ran in it, even if the
/// resource has left. That monitor would fail, and with on-fail=fence restart the guest without
/// end.
void hold_abandoned_monitors(Transition& transition) {
  std::set<std::string_view> started;
  for (const model::GraphAction& action : transition.graph().actions) {
    if (action.task == "start") {
      started.insert(action.resource);
    }
  }
  std::set<std::string_view> guests;
  for (const model::GraphAction& action : transition.graph().actions) {
    if (const auto container = action.meta.find("container"); starts_connection(action) &&
                                                              container != action.meta.end() &&
                                                              started.contains(container->second)) {
      guests.insert(action.resource);
    }
  }
  if (guests.empty()) {
    return;
  }
  std::set<std::pair<std::string_view, std::string_view>> activated;
  for (const model::GraphAction& action : transition.graph().actions) {
    if (is_activation(action.task)) {
      activated.emplace(action.resource, action.node);
    }
  }
  transition.hold([&](const model::GraphAction& action) {
    return action.interval > Duration{0} && action.task != "cancel" &&
           action.expected_rc != model::kOcfNotRunning && guests.contains(action.node) &&
           !activated.contains({action.resource, action.node});
  });
}

}  // namespace

Result<Transition> make_plan(const Planner& planner, const cib::Document& document,
                             const InFlight& in_flight, const std::set<std::string>& lost,
                             const Fencings& fencings, LocalTime now, const FormerRelations& former,
                             const Migrations& migrations) {
  const auto walk = [&](Result<model::TransitionGraph> graph) {
    return graph ? Result<Transition>(Transition(std::move(*graph), in_flight, lost, fencings))
                 : graph.error();
  };
  std::optional<cib::Document> other;  // made where it is needed: there may be much of it
  const auto assumed = [&]() -> cib::Document& { return other ? *other : other.emplace(document); };
  InFlight undecided = assume_states(document, in_flight, assumed);
  Result<Transition> transition = walk(planner(other ? *other : document, now));
  if (!transition) {
    return transition;
  }
  std::erase_if(undecided,
                [&](const auto& each) { return !transition->unwanted().contains(each.first); });
  for (const auto& [key, action] : undecided) {
    assume(assumed(), action, result_of(action));
  }
  if (!undecided.empty()) {
    transition = walk(planner(*other, now));
  }
  if (transition) {
    const cib::Document& input = other ? *other : document;
    hold_abandoned_monitors(*transition);
    order_after_migration_sources(*transition, document, migrations, lost);
    hold_for_actions_in_flight(*transition, input, in_flight, former);
    hold_for_interrupted_actions(*transition, input, lost);
    hold_for_unconfirmed_demotions(*transition, document, lost);
    order_after_probes(*transition, input, [&] {
      cib::Document alternative = input;
      cib::assume_unprobed_active(alternative);
      return planner(alternative, now);
    });
    // The assumed states would show a container that is being stopped as one that was started.
    order_after_unseen_nodes(*transition, document);
  }
  return transition;
}

}  // namespace mainstay::controller

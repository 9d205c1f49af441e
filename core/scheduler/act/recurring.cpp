// SPDX-License-Identifier: Apache-2.0
// Recurring actions: those of the role that a resource gets run on its node, those of role Stopped
// wherever it is not; those that run already and fit no longer are cancelled.
#include <algorithm>
#include <iterator>

#include "core/model/operation.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/act/plan.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

using model::Role;

Role role_of(const model::Operation& operation) {
  const auto it = operation.meta.find("role");
  return it == operation.meta.end() ? Role::unknown : model::parse_role(it->second);
}

class Recurring {
 public:
  Recurring(Plan& plan, int index, const model::Operation& operation)
      : plan_(plan), index_(index), operation_(operation), role_(role_of(operation)) {}

  void add_for_active(int start) {
    if (role_ == Role::stopped) {
      return;
    }
    const int node = plan_.home(index_);
    const Role next = plan_.next_role(index_);
    const bool goes_on = plan_.table[start].optional && runs_already(node);
    if ((next == Role::promoted && role_ == Role::unknown) ||
        (role_ != Role::unknown && role_ != next)) {
      if (goes_on) {
        cancel_before_role_change(node, next);
      }
      return;
    }
    const int monitor = plan_.want(index_, operation_.name, node, goes_on, operation_.interval);
    if (!plan_.table[start].runnable || node < 0 || !plan_.is_online(node) ||
        plan_.is_unclean(node)) {
      plan_.table[monitor].runnable = false;
    }
    if (next == Role::promoted) {
      plan_.table[monitor].expected_rc = model::kOcfRunningPromoted;
    }
    if (!plan_.managed(index_)) {
      return;
    }
    for (const auto before : {task::kStart, task::kReload}) {
      plan_.order({-1, index_, before}, {monitor, -1, {}}, kFirstRequiresThen | kFirstBlocksThen);
    }
    if (next == Role::promoted) {
      plan_.order({-1, index_, task::kPromote}, {monitor, -1, {}}, kOrdered | kFirstBlocksThen);
    } else if (plan_.role(index_) == Role::promoted) {
      plan_.order({-1, index_, task::kDemote}, {monitor, -1, {}}, kOrdered | kFirstBlocksThen);
    }
  }

  void add_for_inactive() {
    // An operation of another role says nothing about where the resource is not; nor can one copy
    // of an anonymous clone.
    if (role_ != Role::stopped || !plan_.resource(index_).unique) {
      return;
    }
    const int home = plan_.home(index_);
    for (int node = 0; node < plan_.node_count(); ++node) {
      if (home == node) {
        cancel_where_active(home);
      } else {
        add_on_inactive(node);
      }
    }
  }

 private:
  /// Calls `use` with each known action of this operation on a node; whether there was one.
  template <typename Use>
  bool for_known(int node, const Use& use) const {
    bool found = false;
    for (const int each : plan_.table.of(index_)) {
      const Action& action = plan_.table[each];
      if (node >= 0 && action.name == operation_.name && action.interval == operation_.interval &&
          action.node == node) {
        use(action);
        found = true;
      }
    }
    return found;
  }

  bool is_known(int node) const {
    return for_known(node, [](const Action&) {});
  }

  bool runs_already(int node) const {
    bool anew = false;
    return for_known(node, [&](const Action& action) { anew = anew || action.reschedule; }) &&
           !anew;
  }

  void cancel_before_role_change(int node, Role next) {
    const int cancel = plan_.cancel(index_, operation_.name, operation_.interval, node);
    const Role now = plan_.role(index_);
    std::string_view after;
    if (now == Role::promoted) {
      after = task::kDemote;
    } else if (now == Role::started || now == Role::unpromoted) {
      after = next == Role::promoted  ? task::kPromote
              : next == Role::stopped ? task::kStop
                                      : std::string_view{};
    }
    if (!after.empty()) {
      plan_.order({cancel, -1, {}}, {-1, index_, after}, kFirstBlocksThen);
    }
  }

  void cancel_where_active(int home) {
    if (!is_known(home)) {
      return;
    }
    const int cancel = plan_.cancel(index_, operation_.name, operation_.interval, home);
    const Role next = plan_.next_role(index_);
    if (next == Role::started || next == Role::unpromoted) {
      plan_.order({cancel, -1, {}}, {-1, index_, task::kStart}, kFirstBlocksThen);
    } else if (next == Role::promoted) {
      plan_.order({cancel, -1, {}}, {-1, index_, task::kPromote}, kFirstBlocksThen);
    }
  }

  void add_on_inactive(int node) {
    const bool known = is_known(node);
    const int probe = plan_.table.existing(index_, task::kMonitor, Duration(0), node);
    const bool stopped_there = probe < 0 && !plan_.runs_on(index_, node);
    const int monitor = plan_.want(index_, operation_.name, node, known, operation_.interval);
    plan_.table[monitor].expected_rc = model::kOcfNotRunning;
    if (plan_.managed(index_)) {
      // What is known to be inactive there is known only once the probe said so.
      for (const int each : plan_.table.all(index_, task::kMonitor, node)) {
        plan_.table.relate(each, monitor, kFirstBlocksThen);
      }
      add_after_stops(node, monitor);
    } else if (!stopped_there && plan_.runs_on(index_, node)) {
      plan_.table[monitor].optional = true;
    }
    if (!plan_.is_online(node) || plan_.is_unclean(node)) {
      plan_.table[monitor].runnable = false;
    }
  }

  void add_after_stops(int node, int monitor) {
    for (const int stop : plan_.table.all(index_, task::kStop)) {
      if (plan_.table[stop].node != node && plan_.table[stop].node >= 0) {
        continue;
      }
      if (!plan_.table[stop].optional || plan_.runs_on(index_, node)) {
        plan_.table[monitor].optional = false;
      }
      if (!plan_.table[stop].runnable) {
        plan_.table[monitor].runnable = false;
      }
      plan_.order({stop, -1, {}}, {monitor, -1, {}}, kFirstRequiresThen | kFirstBlocksThen);
    }
  }

  Plan& plan_;
  int index_;
  const model::Operation& operation_;
  Role role_;
};

bool stays_promoted(const Plan& plan, int index, int node) {
  const auto withdraws = [&](int each) {
    const Action& action = plan.table[each];
    return !action.optional && (action.task == task::kDemote || action.task == task::kStop);
  };
  return plan.role(index) == Role::promoted && !plan.resource(index).failed && node >= 0 &&
         plan.current(index) == node && plan.is_online(node) && !plan.is_unclean(node) &&
         std::ranges::none_of(plan.table.of(index), withdraws);
}

}  // namespace

/// An asymmetric ordering blocks the promotion of an instance that is already promoted, and with it
/// the monitor. That instance would stay unmonitored after a probe.
void release_promoted_monitors(Plan& plan) {
  for (int index = 0; index < plan.table.size(); ++index) {
    Action& monitor = plan.table[index];
    if (monitor.runnable || monitor.interval == Duration{0} ||
        monitor.expected_rc != model::kOcfRunningPromoted ||
        !stays_promoted(plan, monitor.resource, monitor.node)) {
      continue;
    }
    Indices blocking;
    std::ranges::copy_if(monitor.before, std::back_inserter(blocking), [&](int each) {
      const Edge& edge = plan.table.edge(each);
      return has(edge.effects, kFirstBlocksThen) && !plan.table[edge.first].runnable;
    });
    if (blocking.size() == 1 &&
        plan.table[plan.table.edge(blocking.front()).first].task == task::kPromote) {
      plan.table.edge(blocking.front()).effects = kNone;
      monitor.runnable = true;
    }
  }
}

void add_recurring_actions(Plan& plan, int index) {
  const model::Resource& resource = plan.resource(index);
  if (resource.blocked || resource.maintenance) {
    return;
  }
  const int home = plan.home(index);
  int start = -1;
  if (home >= 0 && !plan.node(home).maintenance &&
      (plan.next_role(index) > Role::stopped || !plan.managed(index))) {
    start = plan.want(index, task::kStart, home, true);
  }
  for (const model::Operation& operation : resource.operations) {
    if (operation.interval.count() <= 0 || !operation.enabled ||
        !model::can_recur(operation.name)) {
      continue;
    }
    // Two of one name and interval cannot be told apart in the history: neither is run.
    const auto twin = [&](const model::Operation& other) {
      return other.name == operation.name && other.interval == operation.interval;
    };
    if (std::count_if(resource.operations.begin(), resource.operations.end(), twin) > 1) {
      continue;
    }
    Recurring recurring(plan, index, operation);
    if (start >= 0) {
      recurring.add_for_active(start);
    }
    recurring.add_for_inactive();
  }
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/drill_run.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/client/remote_session.h"
#include "core/ipc/daemon_client.h"
#include "core/operations/reboot_steps.h"
#include "core/procedures/replica_check.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using forecast::Providers;
using operations::DrillOutcome;
using operations::DrillPlan;
using operations::DrillResult;
using operations::DrillTarget;
using operations::Fault;

/// An idle cluster may still promote an instance after its next monitor.
constexpr Duration kPromotionGrace = std::chrono::seconds(30);
constexpr Duration kStartRetryInterval = std::chrono::seconds(2);
/// The daemon refuses a fencing request immediately, but confirms it only when the fencing has
/// ended.
constexpr Duration kRefusalTime{200};

/// Stops the resource on its node. Returns when the stop began.
Result<TimePoint> stop_outside_cluster(const DrillTarget& target, Way way) {
  const RemoteOutcome outcome =
      do_everywhere({target.node}, NodeCommand{"stop-resource", {target.resource}},
                    {.timeout = std::chrono::minutes(30)}, way)[0];
  if (outcome.error) {
    return *outcome.error;
  }
  return monotonic_now() - Duration(leading_number<Duration::rep>(outcome.output).value_or(0));
}

Status simulate_failure(const Invocation& invocation, const DrillTarget& target) {
  const std::string tools = tools_directory().empty() ? libexec_program("crm") : tools_directory();
  const auto ended =
      run_captured({"env", "MAINSTAY_SOCKET=" + invocation.socket, tools + "/crm_resource",
                    "--fail", "--resource", target.resource, "--node", target.node});
  if (!ended) {
    return ended.error();
  }
  return ended->exit_status == 0 ? Status(Done{}) : fail(Errc::conflict, last_line(ended->errors));
}

Status request_fencing(const Invocation& invocation, const std::string& node) {
  auto client = ipc::DaemonClient::connect(invocation.socket);
  const auto reply =
      client ? client->call(ipc::FenceNode{node, "reboot", CibAccess::kClient}, kRefusalTime)
             : client.error();
  return reply || reply.error().code == Errc::timed_out ? Status(Done{}) : reply.error();
}

/// Returns the earliest moment at which the fault can have taken effect.
Result<TimePoint> cause_fault(const Invocation& invocation, const DrillPlan& plan, Way way) {
  if (plan.stops_resource) {
    return stop_outside_cluster(plan.target, way);
  }
  const TimePoint begin = monotonic_now();
  const Status caused =
      plan.target.fault == Fault::resource ? simulate_failure(invocation, plan.target)
      : plan.target.fault == Fault::fence  ? request_fencing(invocation, plan.target.node)
                                           : Done{};
  return caused ? Result<TimePoint>(begin) : caused.error();
}

/// Follows the cluster from the fault to its recovery.
class Recovery {
 public:
  Recovery(DrillPlan plan, TimePoint caused, std::vector<fencing::PastFencing> earlier)
      : plan_(std::move(plan)),
        caused_(caused),
        power_off_(plan_.target.node, caused),
        earlier_fencings_(std::move(earlier)) {}

  Result<bool> is_complete(const Observation& now) {
    if (!noticed_) {
      power_off_.observe(now.snapshot.cluster->fencings, now.at);
      const Result<bool> shows = shows_fault(now);
      if (!shows || !*shows) {
        return shows;
      }
      noticed_ = now.at;
    }
    if (!now.is_idle()) {
      last_busy_ = now.at;
      return false;
    }
    const Strings down = forecast::services_down(forecast::providers_of(now.state));
    const bool has_failed_start = std::ranges::any_of(
        now.state.failed_operations,
        [](const auto& failed) { return failed.task == "start" || failed.task == "promote"; });
    if (!down.empty() &&
        (has_failed_start || now.at - std::max(last_busy_, *noticed_) > kPromotionGrace)) {
      return fail(Errc::conflict,
                  formatted("the cluster did not recover {}. For the cause, run: mainstay status",
                            forecast::short_list(down)));
    }
    return down.empty();
  }

  std::optional<operations::HiddenFault> hidden_fault() const {
    const DrillTarget& target = plan_.target;
    const TimePoint until = noticed_.value_or(monotonic_now());
    if (target.fault == Fault::fence && noticed_) {
      return {{target.node, "", power_off_.earliest(), until}};
    }
    return target.fault == Fault::resource ? std::optional<operations::HiddenFault>(
                                                 {target.node, target.resource, caused_, until})
                                           : std::nullopt;
  }

 private:
  Result<bool> shows_fault(const Observation& now) const {
    const DrillTarget& target = plan_.target;
    const model::NodeState* const node = forecast::node_named(now.state, target.node);
    if (node == nullptr || !node->online || target.fault == Fault::standby) {
      return true;
    }
    for (const fencing::PastFencing& past : now.snapshot.cluster->past_fencings) {
      if (past.target == target.node && std::ranges::count(earlier_fencings_, past) == 0) {
        return past.succeeded ? Result<bool>(true)
                              : fail(Errc::conflict, formatted("fencing failed: {}. To test the "
                                                               "devices, run: mainstay check",
                                                               past.reason));
      }
    }
    return target.fault == Fault::resource &&
           std::ranges::count(operations::failed_on(now.state, target.node), target.resource) > 0;
  }

  DrillPlan plan_;
  TimePoint caused_;
  operations::PowerOffEstimate power_off_;
  std::vector<fencing::PastFencing> earlier_fencings_;
  std::optional<TimePoint> noticed_;
  TimePoint last_busy_;
};

/// A fenced node rejoins by itself only if the cluster starts at boot.
Status await_rejoin(ClusterWatch& watch, const std::string& node, Way way) {
  TimePoint next_try;
  return watch.until(node + " to rejoin", [&](const Observation& now) {
    if (now.is_idle() && !now.is_online(node) && ::geteuid() == 0 && now.at >= next_try) {
      do_everywhere({node}, NodeCommand{"start"}, {.connect_timeout = std::chrono::seconds(2)},
                    way);
      next_try = monotonic_now() + kStartRetryInterval;
    }
    return now.is_idle() && now.is_online(node);
  });
}

Status apply_edits(const Invocation& invocation, const ChangeBuilder& build) {
  const auto applied = invocation.cib().change(build);
  return applied ? Status(Done{}) : applied.error();
}

Strings differences(const Providers& before, Providers after) {
  Strings lines;
  for (const auto& [service, nodes] : before) {
    if (after[service] != nodes) {
      lines.push_back(
          formatted("{} was on {} and is {}", service.name(), join(nodes, " "),
                    after[service].empty() ? "down" : "on " + join(after[service], " ")));
    }
  }
  return lines;
}

/// Plans the drill again, and records it unless that plan has an obstacle.
Result<DrillPlan> begin_agreed(const Invocation& invocation, const DrillPlan& agreed) {
  DrillPlan plan;
  const Status begun = apply_edits(invocation, [&](const Snapshot& at) -> Result<CibChange> {
    auto plans = plan_drills(at, {agreed.target}, invocation.force);
    if (!plans && plans.error().code == Errc::not_found) {  // An earlier drill has moved it.
      plans =
          plan_drills(at, {{agreed.target.fault, "", agreed.target.resource}}, invocation.force);
    }
    if (!plans) {
      return plans.error();
    }
    plan = operations::limit_to_agreed(plans->front(), agreed);
    return plan.obstacle.empty() ? operations::begin_drill(at.cib, plan.target) : CibChange{};
  });
  return begun ? Result<DrillPlan>(std::move(plan)) : begun.error();
}

Status end_fault_and_await_node(const Invocation& invocation, ClusterWatch& watch,
                                const DrillTarget& target, Way way) {
  // Clearing a failure in the middle of its recovery would leave that recovery unfinished.
  const Status idle = target.fault == Fault::standby ? Done{} : watch.until_idle();
  const Status ended = apply_edits(invocation, [&](const Snapshot& at) {
    const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
    return state ? operations::end_fault(at.cib, *state, target) : state.error();
  });
  Status back = !ended ? ended : idle ? await_rejoin(watch, target.node, way) : idle;
  if (!back || target.fault != Fault::fence) {
    return back;
  }
  return apply_edits(invocation, [&](const Snapshot& at) {
    const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
    return state ? operations::clear_failed_probes(at.cib, *state, target.node) : state.error();
  });
}

/// Returns the services to their nodes in `before`, if it has any, and removes the drill's record.
Status fail_back_and_end(const Invocation& invocation, ClusterWatch& watch,
                         const Providers& before) {
  const auto fail_back = [&](const Snapshot& at) {
    auto change = operations::fail_back(at.cib, before, at.now);
    return change && !forecast::promoted_by(change->edits, at).empty() ? CibChange{} : change;
  };
  Status done = before.empty() ? Done{} : check_replicas(invocation, watch);
  done = done ? apply_edits(invocation, fail_back) : done;
  done = done ? watch.until_idle() : done;
  const Status removed =
      apply_edits(invocation, [](const Snapshot& at) { return operations::end_drill(at.cib); });
  return !removed ? removed : done ? watch.until_idle() : done;
}

struct Restoration {
  Status restored = Done{};
  Status redundant = Done{};
};

/// `degraded`: the services that were degraded before the drill. None: do not wait for redundancy.
Restoration restore(const Invocation& invocation, ClusterWatch& watch, const DrillTarget& target,
                    const Providers& before, const std::optional<Strings>& degraded, Way way) {
  Restoration result{end_fault_and_await_node(invocation, watch, target, way)};
  if (!result.restored) {
    return result;
  }
  // A promoted role can return only to a replica that is ready.
  result.redundant = degraded ? watch.until_redundant(*degraded) : Done{};
  result.restored = fail_back_and_end(invocation, watch, result.redundant ? before : Providers());
  if (degraded && result.restored && result.redundant) {
    result.redundant = watch.until_redundant(*degraded);
  }
  return result;
}

}  // namespace

Result<std::vector<DrillPlan>> plan_drills(const Snapshot& at, std::vector<DrillTarget> targets,
                                           bool is_forced) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  const forecast::Situation cluster = situation_of(at, *state);
  if (const Strings faults = operations::degradations(cluster); !faults.empty()) {
    return fail(Errc::conflict, formatted("cannot run a drill on a degraded cluster: {}. Fix this "
                                          "first; 'mainstay status' has the details",
                                          join(faults, "; ")));
  }
  targets = targets.empty() ? operations::drill_series(cluster) : targets;
  std::vector<DrillPlan> plans;
  for (const DrillTarget& target : targets) {
    auto plan = operations::plan_drill(cluster, target, ::geteuid() == 0 && !is_remote_session(),
                                       is_forced);
    if (!plan) {
      return plan.error();
    }
    plans.push_back(std::move(*plan));
  }
  return plans;
}

Status restore_after_drill(const Invocation& invocation, ClusterWatch& watch,
                           const DrillTarget& target, Way way) {
  const Status ended = end_fault_and_await_node(invocation, watch, target, way);
  return ended ? fail_back_and_end(invocation, watch, {}) : ended;
}

DrillResult run_drill(const Invocation& invocation, ClusterWatch& watch, const DrillPlan& agreed,
                      const DrillOptions& options) {
  Providers before;
  Strings degraded;
  std::vector<fencing::PastFencing> fencings;
  const auto is_settled = [&](const Observation& now) {
    before = forecast::providers_of(now.state);
    fencings = now.snapshot.cluster->past_fencings;
    degraded =
        now.is_idle() ? services_in(health_in(now), forecast::Condition::degraded) : Strings();
    return now.is_idle();
  };
  Status ready = check_replicas(invocation, watch);
  ready = invocation.force && !watch.was_interrupted() ? Done{} : ready;
  ready = ready ? watch.until("the cluster to settle", is_settled) : ready;
  operations::Timeline timeline;
  timeline.observe(before, monotonic_now());
  const auto plan = ready ? begin_agreed(invocation, agreed) : ready.error();
  if (!plan) {
    return {agreed, DrillOutcome::refused, plan.error().context};
  }
  if (!plan->obstacle.empty()) {
    const bool is_skipped = plan->is_inapplicable && options.is_series;
    return {*plan, is_skipped ? DrillOutcome::skipped : DrillOutcome::refused, plan->obstacle};
  }
  Providers latest = before;
  watch.on_observation = [&](const Observation& now) {
    latest = forecast::providers_of(now.state);
    timeline.observe(latest, now.at);
  };
  DrillResult result{*plan, DrillOutcome::passed};
  const auto caused = cause_fault(invocation, *plan, options.way);
  Status done = caused ? Status(Done{}) : caused.error();
  if (caused) {
    Recovery recovery(*plan, *caused, std::move(fencings));
    done = watch.until("the recovery",
                       [&](const Observation& now) { return recovery.is_complete(now); });
    result.outages = timeline.outages(recovery.hidden_fault());
  }
  const forecast::BrokenReplicas promoted = forecast::promoted_among(plan->broken, latest);
  print_notice(watch.was_interrupted()
                   ? "Restoring the previous state; another Ctrl-C skips this..."
                   : "Restoring the previous state...");
  watch.survives_first_signal = true;
  timeline = {};
  timeline.observe(latest, monotonic_now());
  const auto [restored, redundant] =
      restore(invocation, watch, plan->target, options.fails_back ? before : Providers(),
              done ? std::optional(degraded) : std::nullopt, options.way);
  watch.on_observation = nullptr;
  watch.survives_first_signal = false;
  result.restore_outages = timeline.outages();
  result.not_restored = differences(before, latest);
  if (!restored) {
    result.not_restored.push_back(restored.error().context +
                                  ". To finish, run: mainstay drill restore");
  }
  if (!done || !restored || !forecast::services_down(latest).empty()) {
    result.outcome = DrillOutcome::failed;
    result.reason = done ? "the previous state was not restored" : done.error().context;
  } else if (!promoted.empty()) {
    result.outcome = DrillOutcome::failed;
    result.reason = "acknowledged writes may be lost, because the cluster promoted " +
                    forecast::replicas_text(promoted);
  } else if (!redundant) {
    result.outcome = DrillOutcome::failed;
    result.reason = "the redundancy was not restored: " + redundant.error().context;
  }
  return result;
}

}  // namespace mainstay::cli

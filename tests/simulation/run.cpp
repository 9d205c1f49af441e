// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/run.h"

#include <algorithm>
#include <iterator>

#include "core/cib/duration.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/expectations.h"
#include "tests/simulation/oracle/obstacles.h"
#include "tests/simulation/oracle/outcome.h"
#include "tests/simulation/oracle/partition_check.h"
#include "tests/simulation/world/faults.h"

namespace mainstay::simulation {
namespace {

using std::chrono::seconds;

constexpr seconds kCheckInterval{1};
constexpr seconds kTriggerTimeout{30};
/// Enough for lost-daemon-timeout, a fencing timeout and a failure timeout in a row, and well below
/// the 15 minutes of cluster-recheck-interval.
constexpr seconds kRecoveryTimeout{300};
/// After this time a partition that has no quorum is not about to get it.
constexpr seconds kQuorumTimeout{25};
/// A recovery with more runs of the scheduler is a loop, which would be slow to simulate to the
/// end.
constexpr std::size_t kMaxRecoveryPlans = 800;
constexpr seconds kRestartObservation{20};
constexpr seconds kQuietPeriod{30};

class Run {
 public:
  Run(const Scenario& scenario, const RunOptions& options) : world_(scenario, options) {}

  Outcome run() {
    world_.oracle.record({"invariant"});
    world_.oracle.record({"needless-fencing"});
    for (Node* node : world_.machines) {
      if (container_of(node->id).empty()) {
        node->boot();
      }
    }
    if (!world_.scenario.has("cold")) {
      recover_unattended();
    }
    world_.oracle.clear_journals();
    world_.counters.clear();
    world_.records.start();
    for (const Step& step : world_.scenario.steps) {
      run_step(step);
    }
    end_steps();
    await_end_of_faults();
    world_.records.stop();
    world_.trace("all faults have ended");
    recover_unattended();
    world_.trace("the administrator repairs the rest");
    recover_with_repairs();
    world_.records.check_last_write();
    return {world_.oracle.violation(), world_.oracle.coverage()};
  }

 private:
  bool has_failed() const { return world_.oracle.violation().has_value(); }

  /// Each notification of each instance takes its own turn if only one action may run. Such a
  /// recovery may take longer, as long as it makes progress.
  bool is_overdue(TimePoint begin) const {
    const TimePoint progress =
        world_.scenario.sets("batch-limit=1")
            ? std::clamp(world_.actions.last_begin(), begin, begin + 3 * kRecoveryTimeout)
            : begin;
    return world_.loop.now() > progress + kRecoveryTimeout;
  }

  void run_step(const Step& step) {
    const NodeId there =
        step.trigger.empty() ? 0 : world_.run_until_event(step.trigger, kTriggerTimeout);
    world_.run_for(step.delay);
    const NodeId id = step.node == 0 ? there : step.node;
    const bool is_missed = !world_.exists(id) || (!step.trigger.empty() && there == 0);
    if (is_missed && world_.scenario.has_expectations()) {
      world_.oracle.report("expectation",
                           formatted("`{}` lacks its trigger or node", to_text(step)));
    }
    if (!world_.exists(id) || has_failed()) {
      return;
    }
    Node& node = world_.node(id);
    world_.trace("STEP on {}: {}", node.name, to_text(step));
    if (step.is_expectation()) {
      check_expectation(world_, node, step);
      return;
    }
    world_.counters.on_activity();
    world_.so_far.steps.push_back(step);
    if (step.args.front() == "quiet-restart") {
      restart_in_quiet(node);
    } else if (step.args.front() == "forget") {
      world_.oracle.clear_journal(id);
      world_.counters.clear();
    } else if (step.args.front() == "outcome") {
      print_to(stdout, "# OUTCOME {}\n", outcome_text(world_));
    } else if (step.args.front() == "every") {
      repeat_command(node, step, 1);
    } else if (!inject_fault(world_, node, step)) {
      world_.administrator.run(node, step.args);
    }
    world_.oracle.record(
        {.promise = "needless-disruption", .exception = world_.causes.general_cause()});
  }

  /// The step is `every INTERVAL COMMAND`.
  void repeat_command(Node& node, const Step& step, int number) {
    if (have_steps_ended_) {
      return;
    }
    const std::string command = join({step.args.begin() + 2, step.args.end()}, " ");
    world_.administrator.run(node, split(replaced(command, "{n}", std::to_string(number))));
    world_.loop.after(cib::parse_duration(step.args[1]).value(),
                      [this, &node, &step, number] { repeat_command(node, step, number + 1); });
  }

  void end_steps() {
    have_steps_ended_ = true;
    if (std::ranges::count(world_.scenario.steps, kUntilHealed, &Step::duration) > 0) {
      for (Node* machine : world_.machines) {
        inject_fault(world_, *machine, {.args = {"heal"}});
      }
    }
  }

  void await_end_of_faults() {
    const TimePoint end = std::max(world_.oracle.end_of_faults(), world_.loop.now());
    world_.run_for(end - world_.loop.now() + kCheckInterval);
  }

  /// The nodes that have quorum and whose mainstayd is enabled.
  NodeSet quorate_members() {
    NodeSet members;
    for (const Node& node : world_.nodes) {
      if (node.daemon && node.is_enabled() && world_.corosync.is_quorate(node.id)) {
        members.insert(node.id);
      }
    }
    return members;
  }

  /// The checks of the states that must be reached and then last.
  Checks lasting_checks(bool is_repaired, Exception deadlock = {}) {
    const NodeSet members = is_repaired ? world_.corosync.nodelist() : quorate_members();
    if (members.empty()) {
      const char* const reason = "no partition has quorum";
      return {{"recovery", {}, reason, reason}, {"status", {}, reason, reason}};
    }
    const Exception obstacle =
        is_repaired || !deadlock.empty() ? deadlock : obstacle_of(world_, members);
    return check_partition(world_, {members, obstacle, is_repaired});
  }

  Checks final_checks(Exception deadlock = {}) {
    const bool is_repaired = world_.administrator.repair();
    Checks checks =
        world_.oracle.check_disks(is_repaired ? world_.corosync.nodelist() : quorate_members());
    Check repairs{"recovery", kAnyResource, is_repaired ? "" : "the repairs do not complete",
                  deadlock};
    checks.push_back(world_.oracle.with_waiver(std::move(repairs)));
    std::ranges::move(lasting_checks(is_repaired, deadlock), std::back_inserter(checks));
    return checks;
  }

  void recover_unattended() {
    const TimePoint begin = world_.loop.now();
    const std::size_t last_plan = world_.plans.count() + kMaxRecoveryPlans;
    TimePoint last_quorum = begin;
    while (!has_failed()) {
      world_.run_for(kCheckInterval);
      const Checks checks = lasting_checks(false);
      last_quorum = quorate_members().empty() ? last_quorum : world_.loop.now();
      const bool awaits_quorum =
          last_quorum < world_.loop.now() && world_.loop.now() <= last_quorum + kQuorumTimeout;
      if (!awaits_quorum && std::ranges::none_of(checks, &Check::fails)) {
        return world_.oracle.record_lasting(checks, "");
      }
      if (is_overdue(begin) || world_.plans.count() > last_plan) {
        return world_.oracle.record_lasting(lasting_checks(false, deadlock_of(world_)),
                                            " after all faults ended");
      }
    }
  }

  /// It also waits for the waived promises, so that the others are checked on a repaired cluster.
  void recover_with_repairs() {
    const TimePoint begin = world_.loop.now();
    const std::size_t last_plan = world_.plans.count() + kMaxRecoveryPlans;
    Checks tolerable;
    TimePoint tolerable_at;
    while (!has_failed()) {
      Checks checks = final_checks();
      if (std::ranges::all_of(checks, &std::string::empty, &Check::defect)) {
        return world_.oracle.record_lasting(checks, "");
      }
      if (std::ranges::none_of(checks, &Check::fails)) {
        tolerable = std::move(checks);
        tolerable_at = world_.loop.now();
      }
      if (is_overdue(begin) || world_.plans.count() > last_plan) {
        // A waived resource may restart without end, so that the last moment is not a quiet one.
        const bool is_recent =
            !tolerable.empty() && world_.loop.now() < tolerable_at + kQuietPeriod;
        return world_.oracle.record_lasting(
            is_recent ? tolerable : final_checks(deadlock_of(world_)),
            " after all nodes were repaired");
      }
      world_.run_for(kCheckInterval);
    }
  }

  /// Names a reason why the cluster could act although only a daemon restarts.
  Exception other_reason_to_act() {
    const bool is_complete = quorate_members() == world_.corosync.nodelist();
    const bool is_settled =
        is_complete && !world_.administrator.is_busy() && world_.oracle.is_quiet() &&
        std::ranges::all_of(lasting_checks(true), &std::string::empty, &Check::defect);
    return first_of(
        {{!is_complete, "a node is missing"},
         {!world_.causes.is_restart_seamless(), "an option lets a restart move resources"},
         {!is_settled, "the cluster has not settled"}});
  }

  void restart_in_quiet(Node& node) {
    await_end_of_faults();
    world_.run_for(2 * kMonitorInterval + kFailureTimeout);
    const Exception reason = other_reason_to_act();
    world_.oracle.record({.promise = "restart", .exception = reason});
    if (!reason.empty()) {
      return;
    }
    world_.trace("{} restarts mainstayd", node.name);
    world_.oracle.forbid_actions(true);
    node.restart_daemon();
    world_.run_for(kRestartObservation);
    world_.oracle.forbid_actions(false);
  }

  World world_;
  bool have_steps_ended_ = false;
};

}  // namespace

Outcome run_scenario(const Scenario& scenario, const RunOptions& options) {
  return Run(scenario, options).run();
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/run.h"

#include <algorithm>

#include "core/cib/duration.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/expectations.h"
#include "tests/simulation/oracle/order_check.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/oracle/status_check.h"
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

class Run {
 public:
  Run(const Scenario& scenario, const RunOptions& options) : world_(scenario, options) {}

  std::optional<Violation> run() {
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
    for (const Step& step : world_.scenario.steps) {
      run_step(step);
    }
    end_steps();
    await_end_of_faults();
    world_.trace("all faults have ended");
    recover_unattended();
    world_.trace("the administrator repairs the rest");
    recover_with_repairs();
    return world_.oracle.violation();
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
    if (step.args.front() == "quiet-restart") {
      restart_in_quiet(node);
    } else if (step.args.front() == "forget") {
      world_.oracle.clear_journal(id);
      world_.counters.clear();
    } else if (step.args.front() == "every") {
      repeat_command(node, step, 1);
    } else if (!inject_fault(world_, node, step)) {
      world_.administrator.run(node, step.args);
    }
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
      if (node.daemon && node.is_enabled() && world_.corosync.is_quorate(node.id) &&
          !(node.is_alone() && (node.cut_off_since_boot || node.deserves_fencing))) {
        members.insert(node.id);
      }
    }
    return members;
  }

  std::optional<Violation> defect_of(const NodeSet& members) {
    const Node& member = world_.node(*members.begin());
    if (!member.daemon || member.daemon->controller() == nullptr) {
      return Violation{"recovery", member.name + " is not a member"};
    }
    const Configuration configuration(member.daemon->controller()->cib());
    if (std::string missing = world_.oracle.missing_recovery(configuration, members);
        !missing.empty()) {
      return Violation{"recovery", std::move(missing)};
    }
    if (std::string untrue = untrue_status(world_, configuration, members); !untrue.empty()) {
      return Violation{"status", std::move(untrue)};
    }
    if (std::string broken = broken_colocation(world_, configuration, world_.with_remotes(members));
        !broken.empty()) {
      return Violation{"order", std::move(broken)};
    }
    return std::nullopt;
  }

  /// The probes after a restart would then find a stopped resource.
  bool may_have_died_unseen() const {
    return world_.scenario.sets("service-crash") &&
           !world_.plans.configurations().back().manages_everything();
  }

  /// A remote node that may not be connected stays unseen, so it must be fenced.
  bool awaits_confirmation() {
    for (const Node& node : world_.nodes) {
      if (!node.daemon || node.daemon->controller() == nullptr || world_.plans.last() == nullptr) {
        continue;
      }
      const std::string blocked = join(node.daemon->controller()->info().blocked, " ");
      NodeSet staying = world_.corosync.nodelist();
      std::erase_if(staying, [&](NodeId id) {
        return blocked.find("do_shutdown on " + node_name(id)) != std::string::npos;
      });
      for (const auto& [id, remote] : world_.remotes) {
        if (blocked.find("no device can fence " + remote.name) != std::string::npos &&
            (staying.empty() ||
             may_stay_offline(world_, *world_.plans.last()->configuration, staying, id))) {
          return true;
        }
      }
    }
    return false;
  }

  /// As in Pacemaker, clone-min blocks a stop that is ordered after the stop of the clone.
  bool has_blocked_shutdown() const {
    const Plan* plan = world_.plans.last();
    const auto follows_stop = [plan](const Ordering& ordering) {
      return ordering.first_action == "stop" &&
             plan->configuration->primitives.at(ordering.first).fewest_instances() > 0;
    };
    return plan != nullptr && plan->has_blocked &&
           std::ranges::any_of(plan->configuration->orderings, follows_stop) &&
           std::ranges::any_of(world_.nodes,
                               [](const Node& node) { return node.daemon && !node.is_enabled(); });
  }

  void report_lasting(const Violation& defect, const char* when) {
    if (!awaits_confirmation() && !has_blocked_shutdown()) {
      world_.oracle.report_lasting(defect.promise, defect.text + when);
    }
  }

  bool has_disabled_device() const {
    const Plan* plan = world_.plans.last();
    return plan != nullptr &&
           std::ranges::any_of(plan->configuration->primitives, [](const auto& entry) {
             const Primitive& each = entry.second;
             return !each.is_service && !each.provides_node && each.has("target-role=Stopped");
           });
  }

  bool has_unrecoverable_remote(const NodeSet& members) {
    // The watchdog of a remote node is known only while that node is connected.
    const bool is_remote_unfenceable =
        (has_watchdog(world_.scenario) || world_.scenario.has("unfenceable-remotes")) &&
        std::ranges::any_of(world_.remotes, [](const auto& entry) {
          return entry.first >= kFirstRemoteNode && !entry.second.daemon;
        });
    // In maintenance, nothing proves what runs on a remote node that the cluster has never seen.
    const bool is_remote_unseen = std::ranges::any_of(world_.remotes, [&](const auto& entry) {
      const Node& remote = entry.second;
      return remote.switched_off.contains(kBrokenHardware) &&
             !world_.links.was_ever_connected(remote.id) &&
             world_.administrator.restricts_resources();
    });
    // The same holds after all daemons have restarted, and if a failure blocks the recovery.
    const bool is_remote_forgotten =
        world_.scenario.sets("--all") &&
        (world_.administrator.restricts_resources() || world_.scenario.sets("on-fail=block")) &&
        std::ranges::any_of(world_.remotes, [](const auto& entry) {
          return entry.second.is_up() && !entry.second.daemon;
        });
    // A fencing that fails at its second device leaves its target online without a path to the
    // data.
    const std::size_t paths = fabric_devices(world_.scenario).size();
    const bool is_partly_fenced =
        paths > 1 && std::ranges::any_of(world_.remotes, [&](const auto& entry) {
          return entry.second.cut_off_since_boot &&
                 (entry.second.switched_off.size() < paths || world_.scenario.sets("device-error"));
        });
    // So does a fencing that no member remembers. The simulated monitors do not notice that.
    const bool is_fencing_forgotten = std::ranges::any_of(world_.remotes, [&](const auto& entry) {
      const Node& remote = entry.second;
      return remote.cut_off_since_boot && !remote.services.empty() &&
             std::ranges::all_of(members, [&](NodeId id) {
               return world_.node(id).daemon_started_at > remote.cut_off_at;
             });
    });
    // 0.3.0 repeats its actions on an unreachable remote node in maintenance.
    const bool awaits_remote =
        world_.scenario.has("old-level") && world_.administrator.restricts_resources() &&
        std::ranges::any_of(world_.remotes, [](const auto& entry) { return !entry.second.daemon; });
    // With this option, the cluster does not fence a remote node whose connection has failed.
    const bool is_remote_blocked =
        world_.scenario.sets("on-fail=block") &&
        std::ranges::any_of(world_.remotes, [](const auto& entry) {
          return entry.first >= kFirstRemoteNode && !entry.second.is_up();
        });
    return is_remote_blocked || awaits_remote || is_partly_fenced ||
           (!members.empty() && is_fencing_forgotten) || is_remote_unfenceable ||
           is_remote_unseen || is_remote_forgotten;
  }

  /// Whether the cluster can recover without the administrator, provided that it has quorum.
  bool is_self_sufficient(const NodeSet& members) {
    // The first release cannot fence, and neither can a node without a path to the storage.
    const bool may_fence = std::ranges::all_of(members,
                                               [&](NodeId id) {
                                                 const Node& node = world_.node(id);
                                                 return !node.cut_off_since_boot &&
                                                        (members.size() > 1 || node.reaches_data());
                                               }) &&
                           std::ranges::none_of(world_.nodes, [](const Node& node) {
                             return node.daemon && node.daemon->level() == 0;
                           });
    // Nothing proves a reset of a node that never had quorum together with a member, that runs
    // without mainstayd, or that may have withdrawn its watchdog for maintenance.
    const bool is_watchdog_unknown =
        has_watchdog(world_.scenario) &&
        std::ranges::any_of(world_.corosync.nodelist(), [&](NodeId id) {
          const NodeSet& witnesses = world_.node(id).know_watchdog;
          return !members.contains(id) &&
                 (std::ranges::find_first_of(members, witnesses) == members.end() ||
                  world_.administrator.restricts_resources() ||
                  (!world_.node(id).is_enabled() && world_.corosync.is_running(id)));
        });
    // A node that is alone may be unable to fence itself.
    const bool needs_peer = members.size() == 1 && world_.node(*members.begin()).deserves_fencing;
    // An added node may never have received the configuration.
    const bool has_configuration =
        members.empty() || std::ranges::any_of(members, [&](NodeId id) {
          return id <= node_count(world_.scenario) && !world_.node(id).is_store_damaged();
        });
    // Until the upgrade to 0.3.0 is complete, failures are dated by the clock of their node.
    const bool mixes_clocks =
        std::ranges::any_of(members,
                            [&](NodeId id) {
                              return !controller::supports(world_.node(id).daemon->level(),
                                                           controller::Feature::heartbeats);
                            }) &&
        std::ranges::any_of(members,
                            [&](NodeId id) { return world_.node(id).clock_skew != Duration{0}; });
    return !mixes_clocks && may_fence && !has_disabled_device() && has_configuration &&
           !is_watchdog_unknown && !needs_peer && !has_unrecoverable_remote(members) &&
           !world_.oracle.needs_cleanup();
  }

  void recover_unattended() {
    const TimePoint begin = world_.loop.now();
    const std::size_t last_plan = world_.plans.count() + kMaxRecoveryPlans;
    TimePoint last_quorum = begin;
    while (!has_failed()) {
      world_.run_for(kCheckInterval);
      const NodeSet members = quorate_members();
      if (!is_self_sufficient(members) || world_.loop.now() > last_quorum + kQuorumTimeout) {
        return;
      }
      if (members.empty()) {
        continue;
      }
      last_quorum = world_.loop.now();
      const std::optional<Violation> defect = defect_of(members);
      if (!defect) {
        return;
      }
      if (is_overdue(begin) || world_.plans.count() > last_plan) {
        report_lasting(*defect, " after all faults ended");
        return;
      }
    }
  }

  std::optional<Violation> final_defect() {
    if (!world_.administrator.repair()) {
      return Violation{"recovery", "the repairs do not complete"};
    }
    if (std::string lost = world_.oracle.lost_change(); !lost.empty()) {
      return Violation{"durability", std::move(lost)};
    }
    return defect_of(world_.corosync.nodelist());
  }

  void recover_with_repairs() {
    const TimePoint begin = world_.loop.now();
    const std::size_t last_plan = world_.plans.count() + kMaxRecoveryPlans;
    while (!has_failed()) {
      const std::optional<Violation> defect = final_defect();
      if (!defect) {
        return;
      }
      if (is_overdue(begin) || world_.plans.count() > last_plan) {
        report_lasting(*defect, " after all nodes were repaired");
        return;
      }
      world_.run_for(kCheckInterval);
    }
  }

  /// Restarts the daemon when the cluster has no other reason to act.
  void restart_in_quiet(Node& node) {
    await_end_of_faults();
    world_.run_for(2 * kMonitorInterval + kFailureTimeout);
    const auto is_current = [](const Node& each) { return each.level == controller::kLevel; };
    const NodeSet members = quorate_members();
    if (members != world_.corosync.nodelist() || world_.administrator.is_busy() ||
        !std::ranges::all_of(world_.nodes, is_current) || !world_.oracle.is_quiet() ||
        world_.oracle.needs_cleanup() || !world_.causes.is_restart_seamless() ||
        may_have_died_unseen() || defect_of(members)) {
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

std::optional<Violation> run_scenario(const Scenario& scenario, const RunOptions& options) {
  return Run(scenario, options).run();
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/rolling_reboot.h"

#include <algorithm>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/procedures/replica_check.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using operations::RebootPlan;
using operations::RebootRecord;
using operations::RebootStage;

constexpr Duration kBootPollInterval = std::chrono::seconds(2);
/// A replica that has just returned may need some monitors before it can be promoted.
constexpr Duration kObstacleGrace = std::chrono::seconds(60);

Result<std::string> run_on_node(const std::string& node, const NodeCommand& command, Way way) {
  const RemoteOutcome outcome =
      do_everywhere({node}, command, {.connect_timeout = std::chrono::seconds(3)}, way)[0];
  return outcome.error ? Result<std::string>(*outcome.error) : last_line(outcome.output);
}

RebootRecord in_stage(RebootRecord record, RebootStage stage) {
  record.stage = stage;
  return record;
}

class Rebooter {
 public:
  Rebooter(const Invocation& invocation, ClusterWatch& watch, Way way)
      : invocation_(invocation), watch_(watch), way_(way) {}

  Status run() {
    for (;;) {
      std::vector<RebootRecord> records;
      Status done = watch_.until("mainstayd", [&](const Observation& now) {
        local_node_ = cib_edit::local_node(now.snapshot);
        records = operations::reboot_records(now.snapshot.cib, local_node_);
        return true;
      });
      if (!done || records.empty()) {
        return done;
      }
      const RebootRecord& record = records.front();
      done = watch_.was_interrupted()
                 ? Error{std::make_error_code(std::errc::interrupted), "interrupted"}
             : record.stage == RebootStage::pending   ? begin(record)
             : record.stage == RebootStage::draining  ? drain(record)
             : record.stage == RebootStage::rebooting ? reboot(record)
                                                      : restore(record);
      if (!done || is_going_down_) {
        return done ? done : within(record.node, done.error());
      }
    }
  }

 private:
  /// False if another process has advanced or aborted the rolling reboot.
  bool is_current(const cib::Document& cib, const RebootRecord& record) const {
    const auto records = operations::reboot_records(cib, local_node_);
    return !records.empty() && records.front() == record;
  }

  Status advance(const RebootRecord& from,
                 const std::function<Result<RebootRecord>(const Snapshot&)>& next) const {
    const auto applied = invocation_.cib().change([&](const Snapshot& at) -> Result<CibChange> {
      if (!is_current(at.cib, from)) {
        return CibChange{};
      }
      const auto to = next(at);
      return to ? operations::store_records(at.cib, {*to}) : to.error();
    });
    return applied ? Status(Done{}) : applied.error();
  }

  Status advance(const RebootRecord& from, const RebootRecord& to) const {
    return advance(from, [&to](const Snapshot& /*at*/) { return Result<RebootRecord>(to); });
  }

  Status await(const RebootRecord& record, const std::string& goal,
               const ClusterWatch::Condition& condition) {
    return watch_.until(goal, [&](const Observation& now) {
      return is_current(now.snapshot.cib, record) ? condition(now) : true;
    });
  }

  static Result<RebootRecord> draining_record(const Snapshot& at, const RebootRecord& record) {
    const auto plans = plan_reboots(at, {record});
    if (!plans) {
      return plans.error();
    }
    const RebootPlan& plan = plans->front();
    return plan.obstacle.empty()
               ? Result<RebootRecord>(in_stage(plan.record, RebootStage::draining))
               : Error{make_error_code(Errc::conflict), plan.obstacle};
  }

  Status begin(const RebootRecord& record) {
    Status ready = await(record, record.node + " to be dispensable", [&](const Observation& now) {
      return now.is_idle() && (now.at >= grace_end_ || draining_record(now.snapshot, record));
    });
    ready = ready && !record.is_forced ? check_replicas(invocation_, watch_) : ready;
    return ready ? advance(record, [&](const Snapshot& at) { return draining_record(at, record); })
                 : ready;
  }

  /// Errors: the drained node is still needed.
  static Result<bool> is_drained(const Observation& now, const RebootRecord& record) {
    const model::NodeState* const node = forecast::node_named(now.state, record.node);
    if (!now.is_idle() || node == nullptr) {
      return false;
    }
    const Strings down = operations::unexpectedly_down(now.state, record);
    const bool has_failed =
        std::ranges::any_of(now.state.failed_operations, [&](const auto& failed) {
          return failed.resource >= 0 &&
                 std::ranges::count(down, now.state.resource(failed.resource).base) > 0;
        });
    if (has_failed) {
      return fail(Errc::conflict,
                  formatted("{} did not start on another node. For the cause, run: mainstay status",
                            forecast::short_list(down)));
    }
    if (node->online && situation_of(now.snapshot, now.state).loses_quorum_without(record.node)) {
      return fail(Errc::conflict,
                  "the other nodes would have no quorum. Start the nodes that are offline");
    }
    return down.empty() && node->running.empty();
  }

  Status drain(const RebootRecord& record) {
    print_notice(record.node + ": draining");
    const Status drained = await(record, record.node + " to drain",
                                 [&](const Observation& now) { return is_drained(now, record); });
    const auto boot_id = drained ? run_on_node(record.node, {"boot-id"}, way_) : drained.error();
    if (boot_id) {
      RebootRecord next = in_stage(record, RebootStage::rebooting);
      next.boot_id = *boot_id;
      return advance(record, next);
    }
    if (!watch_.was_interrupted()) {
      print_notice(record.node + ": not rebooted; ending its standby");
      if (const Status undone =
              advance(record, {record.node, RebootStage::pending, record.is_forced});
          !undone) {
        print_warning(undone.error().context);
      }
    }
    return boot_id.error();
  }

  /// The reboot of the local node ends this process.
  void hand_over(const Observation& now) const {
    for (const model::NodeState* node : forecast::cluster_nodes(now.state)) {
      if (node->name != local_node_ && node->online && continue_in_background(node->name, way_)) {
        print_notice(
            formatted("{0}: continues the rolling reboot. To follow it, run on {0}: "
                      "journalctl -fu mainstay-rolling-reboot",
                      node->name));
        return;
      }
    }
    print_warning(
        "no other node could take over. When this node has booted, run on any node of "
        "the running cluster: mainstay cluster rolling-reboot --resume");
  }

  /// A resumed run may find that the cluster has changed since the node was drained.
  Result<bool> order_reboot(const Observation& now, const RebootRecord& record, int& failures) {
    Result<bool> is_ready = is_drained(now, record);
    if (!is_ready || !*is_ready) {
      return is_ready;
    }
    print_notice(record.node + ": rebooting");
    if (record.node == local_node_) {
      hand_over(now);
      is_going_down_ = true;
    }
    const auto ordered = run_on_node(record.node, {"reboot", {record.boot_id}}, way_);
    // A node that another process has rebooted may close the connection, or fail in any way at the
    // end of its shutdown. So only a second error counts.
    if (!ordered &&
        (is_going_down_ || (ordered.error().code != Errc::unavailable && ++failures > 1))) {
      return ordered.error();
    }
    return ordered.has_value();
  }

  Status reboot(const RebootRecord& record) {
    int failed_orders = 0;
    bool is_ordered = false;
    bool has_booted = false;
    TimePoint next_poll;
    const Status back =
        await(record, record.node + " to reboot", [&](const Observation& now) -> Result<bool> {
          if (now.at >= next_poll && !(has_booted && now.is_online(record.node))) {
            const auto boot_id = run_on_node(record.node, {"boot-id"}, way_);
            has_booted = boot_id && *boot_id != record.boot_id;
            if (has_booted) {
              std::ignore = run_on_node(record.node, {"start"}, way_);  // The timeout reports it.
            } else if (boot_id && !is_ordered) {
              const Result<bool> ordered = order_reboot(now, record, failed_orders);
              if (!ordered) {
                return ordered;
              }
              is_ordered = *ordered;
            }
            next_poll = monotonic_now() + kBootPollInterval;
            return is_going_down_;  // The observation is outdated by now.
          }
          return has_booted && now.is_online(record.node) && now.is_idle();
        });
    return !back || is_going_down_ ? back
                                   : advance(record, in_stage(record, RebootStage::restoring));
  }

  Status restore(const RebootRecord& record) {
    print_notice(record.node + ": restoring");
    Status restored =
        await(record, record.node + " to resume work", [&](const Observation& now) -> Result<bool> {
          const Strings failed = operations::failed_on(now.state, record.node);
          if (now.is_idle() && !failed.empty()) {
            return fail(Errc::conflict,
                        formatted("{} failed after the reboot. Fix the cause, then run: mainstay "
                                  "resource cleanup",
                                  forecast::short_list(failed)));
          }
          return now.is_idle() && now.is_online(record.node) &&
                 operations::unexpectedly_down(now.state, record).empty();
        });
    if (restored && record.accepted_degraded) {
      restored = watch_.until_redundant(*record.accepted_degraded);
    }
    const Status done = restored ? advance(record, in_stage(record, RebootStage::done)) : restored;
    if (done) {
      print_notice(record.node + (record.keeps_standby ? ": done; it stays in standby" : ": done"));
      grace_end_ = monotonic_now() + kObstacleGrace;
    }
    return done;
  }

  const Invocation& invocation_;
  ClusterWatch& watch_;
  Way way_;
  std::string local_node_;
  TimePoint grace_end_;
  bool is_going_down_ = false;
};

}  // namespace

Result<std::vector<RebootPlan>> plan_reboots(const Snapshot& at,
                                             const std::vector<RebootRecord>& records) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  const forecast::Situation cluster = situation_of(at, *state);
  std::vector<RebootPlan> plans;
  for (const RebootRecord& record : records) {
    // While a node is in progress, the present state predicts nothing about the others.
    auto plan = records.front().stage == RebootStage::pending
                    ? operations::plan_reboot(cluster, record)
                    : RebootPlan{record};
    if (!plan) {
      return plan.error();
    }
    plans.push_back(std::move(*plan));
  }
  return plans;
}

Status check_reboot_access(const Strings& nodes, Way way) {
  for (const RemoteOutcome& outcome : do_everywhere(nodes, NodeCommand{"boot-id"}, {}, way)) {
    if (outcome.error) {
      return *outcome.error;
    }
  }
  return Done{};
}

Status continue_rolling_reboot(const Invocation& invocation, ClusterWatch& watch, Way way) {
  return Rebooter(invocation, watch, way).run();
}

Status continue_in_background(const std::string& node, Way way) {
  const auto started = run_on_node(node, {"resume-reboot"}, way);
  return started ? Status(Done{}) : started.error();
}

}  // namespace mainstay::cli

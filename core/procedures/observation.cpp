// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/observation.h"

#include <algorithm>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/duration.h"
#include "core/cib/value_kind.h"
#include "core/client/change_wait.h"
#include "core/client/progress_line.h"
#include "core/hosts/confirmation.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

constexpr Duration kWatchTick{500};
constexpr Duration kReplicationGrace = std::chrono::minutes(2);

std::set<std::string> quorum_critical_nodes(const model::ClusterStatus& cluster) {
  std::set<std::string> needed = forecast::needed_for_quorum(cluster);
  for (const model::Node& host : cluster.view.hosts) {
    // The daemon learns of the quorum device's vote only every few seconds.
    if (cluster.view.quorum.device_votes > 0 && quorum_loss({host.name})) {
      needed.insert(host.name);
    }
  }
  return needed;
}

std::string activity_in(const Result<Observation>& observed) {
  return observed ? forecast::short_list(observed->snapshot.cluster->in_flight)
                  : observed.error().context;
}

Error timeout_error(std::chrono::seconds waited, const std::string& goal,
                    const std::string& activity) {
  return fail(Errc::timed_out,
              formatted("timed out after {} s while waiting for {}{}. Check 'mainstay status'",
                        waited.count(), goal, activity.empty() ? "" : " (" + activity + ")"));
}

}  // namespace

bool Observation::is_online(const std::string& node) const {
  const model::NodeState* const found = forecast::node_named(state, node);
  return found != nullptr && found->online && !found->unclean;
}

TimePoint monotonic_now() {
  return TimePoint(
      std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch()));
}

forecast::Situation situation_of(const Snapshot& snapshot, const model::ClusterState& state) {
  return {snapshot.cib,
          state,
          snapshot.now,
          cib_edit::local_node(snapshot),
          snapshot.cluster ? quorum_critical_nodes(*snapshot.cluster) : std::set<std::string>(),
          snapshot.cluster && snapshot.cluster->is_device_silent,
          snapshot.cluster ? forecast::broken_replicas(state, snapshot.cluster->private_attributes)
                           : forecast::BrokenReplicas()};
}

forecast::Health health_in(const Observation& now) {
  return now.snapshot.is_partial ? forecast::Health()
                                 : forecast::health_of(situation_of(now.snapshot, now.state));
}

ClusterWatch::ClusterWatch(const Invocation& invocation, Duration timeout, const char* procedure)
    : invocation_(invocation), timeout_(timeout), began_(wall_now()) {
  if (procedure != nullptr) {
    running_.emplace(invocation, procedure);
  }
}

Result<Observation> ClusterWatch::observe() const {
  const TimePoint at = monotonic_now();
  auto snapshot = invocation_.cib().load_now();
  if (!snapshot) {
    return snapshot.error();
  }
  if (!snapshot->cluster || !snapshot->cluster->synced || snapshot->cluster->stale) {
    return fail(Errc::unavailable,
                "this node has no current cluster status. For the cause, run: mainstay status");
  }
  auto state = scheduler::read_cluster_state(snapshot->cib.root(), snapshot->now);
  if (!state) {
    return state.error();
  }
  return Observation{std::move(*snapshot), std::move(*state), at};
}

bool ClusterWatch::take_signal() {
  const bool has_signal = signals_.take();
  was_interrupted_ = was_interrupted_ || has_signal;
  return has_signal;
}

bool ClusterWatch::was_interrupted() {
  take_signal();
  return was_interrupted_;
}

Status ClusterWatch::until(const std::string& goal, const Condition& condition) {
  const TimePoint begin = monotonic_now();
  ProgressLine line(goal);
  std::string seen;
  Result<Observation> current = Error{};
  for (;;) {
    if (await_status_change(invocation_.socket, seen, kWatchTick, signals_.fd()) || !current) {
      current = observe();
    } else {
      current->at = monotonic_now();
    }
    if (running_) {
      running_->renew();
    }
    if (current && on_observation) {
      on_observation(*current);
    }
    line.erase();  // The condition may print.
    const Result<bool> is_met = current ? condition(*current) : false;
    if (!is_met || *is_met) {
      return is_met ? Status(Done{}) : is_met.error();
    }
    if (const bool is_first = !was_interrupted_;
        take_signal() && !(is_first && survives_first_signal)) {
      return Error{std::make_error_code(std::errc::interrupted), "interrupted"};
    }
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(monotonic_now() - begin);
    const std::string activity = activity_in(current);
    if (waited >= timeout_) {
      return timeout_error(waited, goal, activity);
    }
    line.show(activity);
  }
}

Status ClusterWatch::until_idle() {
  return until("the cluster to settle", [](const Observation& now) { return now.is_idle(); });
}

Status ClusterWatch::until_complete(const Shortfall& shortfall, Duration grace) {
  TimePoint last_busy = monotonic_now();
  return until("all instances to be ready", [&](const Observation& now) -> Result<bool> {
    if (!now.is_idle()) {
      last_busy = now.at;
      return false;
    }
    const std::string missing = shortfall(now);
    const bool has_given_up =
        std::ranges::any_of(now.state.failed_operations, [&](const auto& failed) {
          return failed.task == "start" && failed.last_change >= to_unix_seconds(began_);
        });
    if (!missing.empty() && (has_given_up || now.at - last_busy > grace)) {
      return fail(Errc::conflict, missing + ". For the cause, run: mainstay status");
    }
    return missing.empty();
  });
}

Status ClusterWatch::until_redundant(const Strings& accepted) {
  return until_complete(
      [&accepted](const Observation& now) {
        Strings problems;
        for (const auto& [id, service] : health_in(now)) {
          if (service.condition() == forecast::Condition::degraded &&
              std::ranges::count(accepted, id) == 0) {
            problems.push_back(id + " " + forecast::degradation_text(service));
          }
        }
        return forecast::short_list(problems);
      },
      std::min(kReplicationGrace, timeout_ / 2));
}

Result<Duration> timeout_option(const Invocation& invocation, Duration usual) {
  if (!invocation.has("timeout")) {
    return usual;
  }
  const std::string text = invocation.value_of("timeout");
  const Duration given = cib::parse_duration(text).value_or(Duration(0));
  if (!cib::is_plain_duration(text) || given < std::chrono::seconds(1)) {
    return usage_error("--timeout requires a duration of at least one second, such as 10min");
  }
  return given;
}

}  // namespace mainstay::cli

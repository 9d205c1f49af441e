// SPDX-License-Identifier: Apache-2.0
// The state of the cluster at one moment, and waiting for a condition on it.
#pragma once

#include <functional>
#include <optional>

#include "core/client/held_signals.h"
#include "core/client/holds.h"
#include "core/client/invocation.h"
#include "core/forecast/health.h"

namespace mainstay::cli {

struct Observation {
  Snapshot snapshot;
  model::ClusterState state;  ///< has views into the snapshot's CIB
  TimePoint at;

  bool is_idle() const { return snapshot.cluster && snapshot.cluster->idle; }
  bool is_online(const std::string& node) const;
};

TimePoint monotonic_now();

/// `state` was read from the snapshot. Queries corosync if the cluster has a quorum device.
forecast::Situation situation_of(const Snapshot& snapshot, const model::ClusterState& state);

/// Empty if ACLs hide a part of the CIB.
forecast::Health health_in(const Observation& now);

/// While it exists, Ctrl-C and other termination signals end only the current wait.
class ClusterWatch {
 public:
  /// True ends the wait, and so does an error.
  using Condition = std::function<Result<bool>(const Observation&)>;

  /// `procedure`: see RunningProcedure; null if the command has changed nothing.
  ClusterWatch(const Invocation& invocation, Duration timeout, const char* procedure = nullptr);

  /// Evaluates the condition after each change of the cluster, and at least twice a second. Waits
  /// through restarts of the daemon. On a terminal, one line shows `goal` and the running actions.
  /// Errors: the condition's, Errc::timed_out, and std::errc::interrupted.
  Status until(const std::string& goal, const Condition& condition);
  Status until_idle();

  /// Returns a description of what is wrong, or an empty string.
  using Shortfall = std::function<std::string(const Observation&)>;
  /// Waits until the cluster is idle without a shortfall. Agents need some monitors to report that
  /// a replica is ready, so this waits for `grace` while the cluster is idle. A resource that has
  /// newly failed to start ends the wait at once. Errors: Errc::conflict with the shortfall; those
  /// of until().
  Status until_complete(const Shortfall& shortfall, Duration grace);
  /// The same until no service is degraded, other than the `accepted` ones.
  Status until_redundant(const Strings& accepted);

  /// Whether a signal has arrived since the watch began.
  bool was_interrupted();

  /// If set, the first signal is only recorded, so that a cleanup can finish.
  bool survives_first_signal = false;

  /// Receives every observation before the condition does.
  std::function<void(const Observation&)> on_observation;

 private:
  Result<Observation> observe() const;
  bool take_signal();

  const Invocation& invocation_;
  Duration timeout_;
  WallTime began_;
  HeldSignals signals_;
  std::optional<RunningProcedure> running_;
  bool was_interrupted_ = false;
};

/// The value of --timeout, or `usual`. Errors: a usage error.
Result<Duration> timeout_option(const Invocation& invocation, Duration usual);

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// The state of the cluster at one moment, and waiting for a condition on it.
#pragma once

#include <functional>
#include <optional>

#include "core/client/held_signals.h"
#include "core/client/invocation.h"
#include "core/forecast/forecast.h"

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

/// While it exists, Ctrl-C and other termination signals end only the current wait.
class ClusterWatch {
 public:
  /// True ends the wait, and so does an error.
  using Condition = std::function<Result<bool>(const Observation&)>;

  ClusterWatch(const Invocation& invocation, Duration timeout)
      : invocation_(invocation), timeout_(timeout) {}

  /// Evaluates the condition after each change of the cluster, and at least twice a second. Waits
  /// through restarts of the daemon. On a terminal, one line shows `goal` and the running actions.
  /// Errors: the condition's, Errc::timed_out, and std::errc::interrupted.
  Status until(const std::string& goal, const Condition& condition);
  Status until_idle();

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
  HeldSignals signals_;
  bool was_interrupted_ = false;
};

/// The value of --timeout, or `usual`. Errors: a usage error.
Result<Duration> timeout_option(const Invocation& invocation, Duration usual);

}  // namespace mainstay::cli

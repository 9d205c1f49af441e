// SPDX-License-Identifier: Apache-2.0
// The resources that run on this node, with the agent and parameters of their starts. All actions
// until the next start use these, even if the configuration has changed.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "core/base/invariants.h"
#include "core/base/saved_state.h"
#include "core/model/operation.h"

namespace mainstay::executor {

/// As what a resource was started: by which agent, with which parameters of its own, as a part of
/// which clone.
struct Started {
  model::AgentName agent = {};
  model::Values parameters = {};
  model::Values meta = {};
  bool force_shell = false;
  /// The agent would not even try. What the configuration has become is as good, if there is one.
  bool refused = false;
  /// An action that changes the resource's state has begun and has not succeeded.
  std::string unfinished = {};
  bool operator==(const Started&) const = default;
};

/// A resource that an earlier release started may have no entry. The first probe that finds it
/// active creates one from the cluster's configuration.
///
/// Entries outlive the daemon as files in one directory. Only root may read it, because parameters
/// include passwords, and a reboot empties it. A write blocks the caller, but the directory is in
/// /run, so it waits for no disk.
class StartedResources {
 public:
  static constexpr std::size_t kMaxCount = 50'000;
  static constexpr std::size_t kMaxFile = 262'144;  ///< more than a packet to an agent host holds

  /// Reads what an earlier daemon left. An empty `directory`: entries live as long as this does.
  StartedResources(Files& files, std::string directory);

  /// The action with the agent and parameters of the running resource. None if the request has
  /// them.
  std::optional<model::ActionRequest> fitted(const model::ActionRequest& requested) const;
  /// Whether a fitted probe has found the resource stopped. The probe must then also run as
  /// requested.
  static bool is_over(const model::ActionRequest& fitting, model::OperationStatus status,
                      int exit_code);

  /// A probe with model::kAdoptsParameters runs as it was requested. If it has not found the
  /// resource active, this returns the probe that must follow, which looks for the instance that
  /// was started. Call it before doubt().
  std::optional<model::ActionRequest> after_adoption(const model::ActionRequest& action,
                                                     model::OperationStatus status,
                                                     int exit_code) const;

  /// Why this result of a probe or a reload does not prove the resource's state; empty if it does.
  /// The caller must then report a generic error, so that the cluster stops the resource here
  /// first. Call it before is_over() and ended().
  std::string doubt(const model::ActionRequest& action, model::OperationStatus status,
                    int exit_code) const;

  /// Before an action runs: what is half started has to be stopped, too.
  /// An error means that a start or promotion could not be recorded. The action must then fail
  /// without running, because the next daemon would have no evidence of it. A node check fails
  /// while that would happen.
  Status begins(const model::ActionRequest& action);
  /// Records the result of `action`.
  void ended(const model::ActionRequest& action, model::OperationStatus status, int exit_code);
  enum class Loss { abandoned, daemon_exited };
  /// The cluster has no result of the resource's last action. See Executor::abandon().
  void lose_result(const std::string& resource, Loss loss = Loss::abandoned);
  void forget(const std::string& resource);

  const std::unordered_map<std::string, Started>& entries() const { return entries_; }
  void check(Invariants& invariants) const;

 private:
  void read(const RestartFile& file);
  Status keep(const std::string& resource, Started entry);
  Status set_unfinished(const std::string& resource, const std::string& action);
  Status try_record(const model::ActionRequest& check) const;
  RestartFile file_of(const std::string& resource) const;

  Files& files_;
  std::string directory_;
  std::unordered_map<std::string, Started> entries_;
  /// Resources with an unfinished action of which the cluster has no result. The next probe
  /// reports that failure. After an activation, all probes do until the resource is stopped.
  std::unordered_map<std::string, Loss> unreported_;
  std::unordered_set<std::string> unsaved_;  ///< entries whose file could not be written
};

}  // namespace mainstay::executor

// SPDX-License-Identifier: Apache-2.0
// The actions of this node: it runs those that the DC orders, reports their results, and probes
// what no plan would probe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/departure/departure.h"
#include "core/controller/local/chained_monitors.h"
#include "core/controller/storage/live_migrations.h"

namespace mainstay::controller {

class LocalActions {
 public:
  struct Parts {
    LocalOperations& local;
    LiveMigrations& migrations;
    const Contact& contact;
    Departure& departure;
  };
  /// `uuid` ends the keys of the probes that it orders.
  LocalActions(Context& node, Parts parts, std::string uuid)
      : node_(node), parts_(parts), uuid_(std::move(uuid)) {}

  /// Call it with the actions of a message before they are recorded as pending.
  void prepare(const std::vector<DispatchedAction>& actions);
  void run(const DispatchedAction& action);
  void finished(const model::ActionOutcome& outcome);
  /// The replica has changed in a way that may abort the transitions.
  void note_surprise() { chained_.note_surprise(); }
  /// Probes the `started` resources that have no history and that no plan would probe.
  void probe_forgotten(const std::vector<std::string>& started);
  /// Ends the monitors that the history lacks, and repeats the failures that it has lost. A
  /// `prefix` of the resources' names limits the work.
  void align_monitors_with_history(std::string_view prefix = {});

  /// For AgentsChanged.
  void review_agents();
  void barrier_returned(std::uint64_t number);

 private:
  bool must_refuse(const DispatchedAction& action) const;
  void refuse(const DispatchedAction& action);
  void begin(DispatchedAction action);
  void report(OperationResult result);
  void hand_back(const std::vector<DispatchedAction>& monitors);
  Duration patience_of(const OperationResult& result) const;
  void forget_missing_agents();

  Context& node_;
  Parts parts_;
  std::string uuid_;
  ChainedMonitors chained_;
  TimePoint last_begun_{};                              ///< when an action last began
  std::optional<std::uint64_t> agents_changed_before_;  ///< that Barrier
};

}  // namespace mainstay::controller

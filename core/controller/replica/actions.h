// SPDX-License-Identifier: Apache-2.0
// The actions in flight in a replica, and their entries in the operation history. Failure
// accounting follows Pacemaker: recurring operations, promote and demote add one, start (unless
// start-failure-is-fatal=false) and stop count as INFINITY, probes never count.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "core/base/invariants.h"
#include "core/controller/replica/evidence.h"

namespace mainstay::controller {

using InFlight = std::map<std::string, DispatchedAction>;
/// Changes with the actions in flight, so that most events need not examine hundreds of them.
using InFlightStamp = std::pair<std::uint64_t, std::size_t>;

/// Whether this is a chained monitor whose start has not ended. Its node does not run it yet.
bool awaits_start(const DispatchedAction& action, const InFlight& in_flight);

class Actions {
 public:
  Actions(ReplicatedCib& cib, Evidence& evidence) : cib_(cib), evidence_(evidence) {}

  const InFlight& in_flight() const { return in_flight_; }
  bool contains(const std::string& key) const { return in_flight_.contains(key); }
  bool has_any_on(const std::string& node) const;

  /// Puts the action in flight, and records it as pending.
  void begin(const DispatchedAction& action, WallTime sent);
  /// These two are the halves of begin(), for actions that no node runs.
  void add(const DispatchedAction& action) { in_flight_[action.key] = action; }
  void record_pending(const DispatchedAction& action, WallTime sent);

  /// Ends the action. False if the history does not get the result.
  bool end(const OperationResult& result, WallTime sent);
  void end(const OperationCancelled& cancelled);
  /// The history stays as it is.
  void drop(const std::string& key) { in_flight_.erase(key); }
  /// The same for the monitors that are chained to that start.
  void drop_monitors_after(const std::string& key);
  /// For a node that runs nothing.
  void drop_all_on(const std::string& node);
  /// No result will come from that node. Its actions stay in the history as pending.
  void abandon_all_on(const std::string& node);
  /// See cib::set_absent().
  void take_as_absent(const std::string& node);
  void forget_cluster() { in_flight_.clear(); }

  void code(Codec& codec);
  void check(Invariants& invariants, const NodeFilter& accepts_actions) const;

 private:
  void record_outage(const OperationResult& result);
  void record_failure(const OperationResult& result, WallTime sent);

  ReplicatedCib& cib_;
  Evidence& evidence_;
  InFlight in_flight_;
};

}  // namespace mainstay::controller

// SPDX-License-Identifier: Apache-2.0
// The resource agent ocf:pacemaker:remote. Its results follow from the replicated state of its
// node, so every member computes them, and the connection's history always agrees with that state.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/controller/replica/actions.h"
#include "core/controller/replica/remote_node.h"

namespace mainstay::controller {

class Connections {
 public:
  Connections(ReplicatedCib& cib, Actions& actions) : cib_(cib), actions_(actions) {}

  /// The time of the last message about remote nodes, for the records that no message causes.
  void set_time(WallTime sent) { time_ = sent; }
  /// Gives an action in flight its result.
  void complete(const DispatchedAction& action, int rc, const std::string& reason = {});
  /// Fails the start that is in flight, or else the recurring monitor.
  void fail(const RemoteNode& node);
  /// Erases the failures and the history of the connection.
  void forgive(const std::string& name);
  /// Stops the connection without a transition. It has no owner afterwards.
  void end(const std::string& name, RemoteNode& node);
  /// Records that the connection is started on its owner.
  void record_start(const RemoteNode& node);
  /// See Replica::take_connection_results().
  std::vector<OperationResult> take_results() { return std::exchange(results_, {}); }
  void reset();

  /// The replicated fields, for a snapshot.
  auto state() { return std::tie(calls_, time_); }

 private:
  OperationResult result_of(const DispatchedAction& action, int rc);

  ReplicatedCib& cib_;
  Actions& actions_;
  std::uint64_t calls_ = 0;
  WallTime time_{};
  std::vector<OperationResult> results_;
};

}  // namespace mainstay::controller

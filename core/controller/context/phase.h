// SPDX-License-Identifier: Apache-2.0
// Where a node stands towards its cluster. Each phase has what exists only while it lasts.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/time.h"
#include "core/controller/context/sync_round.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// The cluster engine has died, and other hosts miss this one.
struct OutageDeadlines {
  TimePoint stop_at;            ///< without an engine by then: what runs here is stopped
  TimePoint started_elsewhere;  ///< the others begin
};

/// There is no view: the cluster engine is away.
struct OutOfCluster {
  std::optional<OutageDeadlines> missed = {};
};

/// In a membership, but without the cluster's state. A round decides which member provides it.
struct Joining {
  SyncRound round;
  bool was_apart = false;  ///< comes from a part of the cluster that went on by itself
  /// The state of a starting node may be outdated. It sends no offer before this time, unless all
  /// nodes are present or a cluster is running. No round can end without its offer.
  TimePoint listens_until = {};
  bool has_met_cluster = false;  ///< a running cluster has ended that wait
  bool offered = false;
  std::optional<OutageDeadlines> missed = {};  ///< counts as long as no other host is seen
};

/// The state of another member has won. This node waits for it, and keeps the messages that are
/// ordered after the decision.
struct Receiving {
  static constexpr std::size_t kMaxKept = 100'000;
  std::uint64_t round = 0;
  bool was_apart = false;
  bool knows_all = false;                          ///< as in InCluster, of the state that won
  std::vector<std::uint32_t> unsynced_nodes = {};  ///< as in InCluster
  std::uint32_t configuration_from = 0;            ///< as in InCluster
  bool keeps_configuration = false;  ///< that member's configuration includes this node's
  std::deque<std::pair<std::uint32_t, Envelope>> after = {};
};

/// The replica here is the cluster's.
struct InCluster {
  /// No accepted change of the configuration was unknown here when the last view began. So it stays
  /// while there is quorum; without it, another part of the cluster may take changes.
  bool knows_all = false;
  /// The DC's last QuorumInfo ruled out a second partition that acknowledges changes
  /// (durability.h). Only a confirmed partition takes precedence over a newer configuration in a
  /// round.
  bool confirmed = false;
  /// The cluster acts although silent hosts may have newer changes.
  bool stopped_waiting = false;
  /// Members that were silent when this cluster formed. Their resources are unknown.
  std::vector<std::uint32_t> unsynced_nodes = {};
  std::optional<TimePoint> silent_since = {};  ///< hosts that may know more, as the DC has seen it
  std::optional<SyncRound> admission = {};     ///< Until that round ends, a member decides nothing.
  /// Nothing is planned, changed or stored until this member has sent AdoptConfiguration.
  std::uint32_t configuration_from = 0;
};

/// Stops all resources without the other nodes, as a cluster of one whose messages return
/// immediately. Terminated follows, or OutOfCluster if only corosync is missing.
struct LocalShutdown {
  std::optional<OutageDeadlines> missed = {};
  bool fenced = false;                   ///< the others no longer depend on what stops here
  bool late = false;                     ///< the others have begun
  std::optional<model::View> view = {};  ///< while corosync is connected
};

/// Has nothing left to do. There is no way back.
struct Terminated {};

using Phase = std::variant<OutOfCluster, Joining, Receiving, InCluster, LocalShutdown, Terminated>;

}  // namespace mainstay::controller

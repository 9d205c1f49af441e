// SPDX-License-Identifier: Apache-2.0
// The promise `needless-disruption`: the causes that the scenario has given the cluster to stop a
// resource or to fence a node. A cause lasts until the cluster has settled after it.
#pragma once

#include <cstdint>
#include <string>

#include "core/model/cluster_event.h"
#include "tests/simulation/oracle/action_log.h"
#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

class Node;
struct World;

/// The part of the cluster that a fault can affect.
enum class Reach : std::uint8_t {
  nothing,
  resource,  ///< The resource or fence device that the step names.
  daemon,    ///< Like `node`, unless the cluster is idle and waits for the daemon's return.
  node,
  cluster,
};

class Causes {
 public:
  explicit Causes(World& world) : world_(world) {}

  void on_fault(Node& node, const Step& step, Reach reach);
  void on_command(Node& node, const Args& args);
  void on_failure(const model::ResourceEvent& failure);
  /// The cluster bans the resource from a node because of an outage.
  void on_outage(const std::string& resource);
  /// The cause must exist now. It may have ended when the device acts.
  void on_fencing_request(NodeId id);
  /// The cluster cannot settle during this time.
  void extend(Duration duration);
  /// A node joins or leaves, so any resource may move.
  void on_membership_change();
  /// Call it every second.
  void forget_if_settled();

  bool is_restart_seamless() const;
  /// Whether any node may have been hidden from the cluster so far.
  bool has_disturbed_a_node() const { return has_disturbed_a_node_; }
  /// Names a present cause for which any resource may be stopped.
  Exception general_cause() const;
  bool explain_withdrawal(const Action& action) const;
  bool explain_fencing(const Node& node) const;

 private:
  void add_resource(const std::string& id);
  void add_node(Node& node, Duration duration);
  void add_cluster(Duration duration);
  void condemn(NodeId id);
  bool has_any() const { return moves_everything_ || !resources_.empty(); }
  bool is_harmless(const Args& args) const;
  bool has_settled() const;
  bool strands(const Node& remote) const;

  World& world_;
  bool moves_everything_ = true;
  Names resources_;
  Names failed_;                  ///< A cleanup or an expiry may move these back at any later time.
  bool has_failed_node_ = false;  ///< The same for all resources.
  NodeSet failed_nodes_;          ///< An action has failed on these.
  NodeSet nodes_;                 ///< These may be fenced.
  bool has_disturbed_a_node_ = false;
  /// Nothing but self-healing has happened since the cluster settled, so `failed_` is no cause.
  bool only_heals_ = false;
  TimePoint last_activity_;
};

}  // namespace mainstay::simulation

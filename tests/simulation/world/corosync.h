// SPDX-License-Identifier: Apache-2.0
// corosync on all nodes, after its source (exec/totemsrp.c, exec/sync.c): rings, their total order
// of messages, and quorum. These behaviors are corosync's:
//  - A ring that has lost a member delivers nothing until the token timeout has formed a new one.
//  - A node that returns before that leaves and joins within one change of the ring.
//  - No client sees a ring that ends before its synchronization does.
//  - While a ring synchronizes, every request waits. A quorum device can prolong that.
//  - What was sent in one ring and not yet ordered arrives in the next.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "core/base/time.h"
#include "tests/simulation/world/process_group.h"
#include "tests/simulation/world/votequorum.h"

namespace mainstay::simulation {

struct World;

/// corosync's default token and consensus timeouts together.
inline constexpr Duration kFailureDetection{6'600};

class Corosync {
 public:
  explicit Corosync(World& world);

  const NodeSet& nodelist() const { return quorum_.nodelist(); }
  bool is_listed(NodeId id) const { return nodelist().contains(id); }
  void reload(const NodeSet& nodelist);

  void start(NodeId id);
  /// A graceful stop, which the other nodes detect immediately.
  void stop(NodeId id);
  void kill(NodeId id);
  /// Cuts `side` off from all other nodes. Partitions may overlap.
  void partition(const NodeSet& side, Duration duration);
  /// Ends the partitions that cut this node off.
  void heal(NodeId id);
  void force_quorum(NodeId id);
  void lose_quorum_device(Duration duration);
  /// Call when a hang begins or ends.
  void connectivity_changed();

  // For the clients on a node whose corosync is running
  void connect(CpgClient& client);
  ProcessGroup& group_of(NodeId id) { return instances_.at(id).group; }
  bool answers(NodeId id) const;
  void submit(Ordered item);
  membership::Link::Configuration configuration() const;

  bool is_running(NodeId id) const { return instances_.contains(id); }
  bool is_partitioned() const { return !partitions_.empty(); }
  bool is_quorate(NodeId id) const;
  /// Empty if the node is not in a working ring.
  NodeSet ring_of(NodeId id) const;

  /// Whether corosync has ever told the node that the ring has quorum.
  bool had_quorum(NodeId id, std::uint64_t ring) const { return quorate_.contains({id, ring}); }

 private:
  struct Ring {
    membership::RingId id = {};
    NodeSet nodes = {};
    bool is_synchronizing = true;
    bool quorate = false;
    std::optional<TimePoint> times_out = {};  ///< Set while the token is lost.
    std::function<void()> halted = {};        ///< The step that continues when the token is back.
    std::vector<Ordered> log = {};
  };
  using Shared = std::shared_ptr<Ring>;
  struct Instance {
    Shared ring;
    std::size_t delivered = 0;  ///< of the ring's log
    std::vector<Ordered> outbox;
    NodeSet survivors;  ///< The nodes that have come from the previous ring with this one.
    ProcessGroup group;
    membership::QuorumChanged quorum;
  };

  bool is_responsive(NodeId id) const;
  bool are_connected(NodeId one, NodeId other) const;
  bool is_intact(const Ring& ring) const;
  bool may_gather(NodeId id) const;
  void gather();
  void form_ring(const NodeSet& nodes);
  void end_ring(const Ring& ring, const NodeSet& survivors);
  void step_later(Duration delay, const Shared& ring, void (Corosync::*step)(const Shared&));
  void synchronize(const Shared& ring);
  void complete_synchronization(const Shared& ring);
  NodeSet down_list(NodeId id, const Ring& ring) const;
  void update_quorum();
  void send_later(NodeId id);
  void send_queued(NodeId id);
  void deliver(NodeId id, std::size_t until);

  World& world_;
  Votequorum quorum_;
  std::map<NodeId, Instance> instances_;
  std::map<NodeId, std::uint64_t> stored_ring_seq_;  ///< Survives a reboot.
  std::map<int, NodeSet> partitions_;                ///< by their number
  int last_partition_ = 0;
  std::set<std::pair<NodeId, std::uint64_t>> quorate_;
  int device_outages_ = 0;
};

}  // namespace mainstay::simulation

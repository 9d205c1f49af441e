// SPDX-License-Identifier: Apache-2.0
// corosync as mainstayd sees it through core/membership: rings, views and totally ordered messages.
// A ring that has lost a member delivers nothing until the token timeout has formed a new one.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/time.h"
#include "core/model/view.h"
#include "tests/simulation/generated/votequorum.h"

namespace mainstay::generated {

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
  void lose_quorum_device(Duration duration);
  /// Call when a hang begins or ends.
  void connectivity_changed();

  void join_group(NodeId id);
  void leave_group(NodeId id);
  void broadcast(NodeId id, std::string payload);

  bool is_running(NodeId id) const { return instances_.contains(id); }
  bool is_partitioned() const { return !partitions_.empty(); }
  bool is_quorate(NodeId id) const;
  /// Empty if the node is not in a working ring.
  NodeSet ring_of(NodeId id) const;

 private:
  struct Ring {
    std::uint64_t seq = 0;
    NodeSet nodes = {};
    bool quorate = false;
    std::optional<TimePoint> times_out = {};  ///< Set while the token is lost.
  };
  /// A daemon joins the process group, or leaves it with `life` 0.
  struct GroupChange {
    std::uint64_t life = 0;
  };
  struct Instance {
    std::shared_ptr<Ring> ring;
    std::uint64_t life = 0;
    std::deque<std::variant<std::string, GroupChange>> outbox = {};
  };

  bool is_responsive(NodeId id) const;
  bool are_connected(NodeId one, NodeId other) const;
  bool is_intact(const Ring& ring) const;
  bool may_gather(NodeId id) const;
  void gather();
  void form_ring(const NodeSet& nodes);
  void update_quorum();
  void publish_view(const Ring& ring);
  void send_later(NodeId id);
  void send_queued(NodeId id);

  World& world_;
  Votequorum quorum_;
  std::map<NodeId, Instance> instances_;
  std::map<NodeId, std::uint64_t> stored_ring_seq_;  ///< Survives a reboot.
  std::multiset<NodeSet> partitions_;
  std::vector<std::shared_ptr<Ring>> unpublished_;
  std::uint64_t lives_ = 0;
  int device_outages_ = 0;
};

}  // namespace mainstay::generated

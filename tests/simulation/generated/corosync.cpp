// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/corosync.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

constexpr std::uint64_t kRingSeqStep = 4;
constexpr Duration kLastManStandingWindow{10'000};

NodeSet first_nodes(NodeId count) {
  NodeSet nodes;
  for (NodeId id = 1; id <= count; ++id) {
    nodes.insert(id);
  }
  return nodes;
}

}  // namespace

Corosync::Corosync(World& world)
    : world_(world),
      quorum_(world.scenario.setting("quorum", "two_node"),
              first_nodes(node_count(world.scenario))) {}

void Corosync::reload(const NodeSet& nodelist) {
  quorum_.reload(nodelist);
  for (const auto& [id, instance] : instances_) {
    unpublished_.push_back(instance.ring);
  }
  update_quorum();
}

void Corosync::start(NodeId id) {
  if (is_running(id)) {
    return;
  }
  instances_[id] = {};
  quorum_.start(id);
  form_ring({id});
  connectivity_changed();
  update_quorum();
  if (const auto& daemon = world_.node(id).daemon) {
    daemon->connect();
  }
}

void Corosync::stop(NodeId id) {
  if (!ring_of(id).empty()) {
    instances_.at(id).ring->times_out = world_.loop.now();
  }
  kill(id);
}

void Corosync::kill(NodeId id) {
  if (instances_.erase(id) > 0) {
    connectivity_changed();
  }
}

void Corosync::partition(const NodeSet& side, Duration duration) {
  const auto entry = partitions_.insert(side);
  connectivity_changed();
  world_.loop.after(duration, [this, entry] {
    world_.trace("a partition heals");
    partitions_.erase(entry);
    connectivity_changed();
  });
}

void Corosync::lose_quorum_device(Duration duration) {
  ++device_outages_;
  update_quorum();
  world_.loop.after(duration, [this] {
    --device_outages_;
    update_quorum();
  });
}

bool Corosync::is_responsive(NodeId id) const {
  return is_running(id) && !world_.node(id).suffers(Fault::corosync_hang);
}

bool Corosync::are_connected(NodeId one, NodeId other) const {
  return is_responsive(one) && is_responsive(other) &&
         std::ranges::all_of(partitions_, [&](const NodeSet& side) {
           return side.contains(one) == side.contains(other);
         });
}

bool Corosync::is_intact(const Ring& ring) const {
  return std::ranges::all_of(ring.nodes, [&](NodeId id) {
    return are_connected(id, *ring.nodes.begin()) && instances_.at(id).ring.get() == &ring;
  });
}

NodeSet Corosync::ring_of(NodeId id) const {
  const bool works = is_running(id) && !instances_.at(id).ring->times_out;
  return works ? instances_.at(id).ring->nodes : NodeSet{};
}

bool Corosync::is_quorate(NodeId id) const {
  return !ring_of(id).empty() && instances_.at(id).ring->quorate;
}

void Corosync::connectivity_changed() {
  for (const auto& [id, instance] : instances_) {
    Ring& ring = *instance.ring;
    if (is_intact(ring)) {
      ring.times_out.reset();
      send_later(id);
    } else if (!ring.times_out) {
      ring.times_out = world_.loop.now() + kFailureDetection;
      world_.loop.at(*ring.times_out, [this] { gather(); });
    }
  }
  world_.loop.after(world_.random.milliseconds(10, 400), [this] { gather(); });
}

/// A node waits for the missing members of its ring until the timeout.
bool Corosync::may_gather(NodeId id) const {
  const Ring& ring = *instances_.at(id).ring;
  return (ring.times_out && *ring.times_out <= world_.loop.now()) ||
         std::ranges::all_of(ring.nodes, [&](NodeId other) { return are_connected(id, other); });
}

void Corosync::gather() {
  for (const auto& [id, instance] : instances_) {
    NodeSet found;
    for (const auto& [other, unused] : instances_) {
      if (are_connected(id, other) && may_gather(other)) {
        found.insert(other);
      }
    }
    if (found.contains(id) && found != ring_of(id)) {
      form_ring(found);
    }
  }
  update_quorum();
}

void Corosync::form_ring(const NodeSet& nodes) {
  const auto ring = std::make_shared<Ring>(Ring{.nodes = nodes});
  for (const NodeId id : nodes) {
    ring->seq = std::max(ring->seq, stored_ring_seq_[id] + kRingSeqStep);
  }
  for (const NodeId id : nodes) {
    stored_ring_seq_[id] = ring->seq;
    instances_.at(id).ring = ring;
    send_later(id);
  }
  unpublished_.push_back(ring);
  world_.loop.after(kLastManStandingWindow, [this, ring] {
    if (is_intact(*ring)) {
      quorum_.window_expired(ring->nodes);
    }
  });
}

void Corosync::update_quorum() {
  std::map<std::shared_ptr<Ring>, NodeSet> responsive;
  for (const auto& [id, instance] : instances_) {
    if (is_responsive(id) && device_outages_ == 0) {
      responsive[instance.ring].insert(id);
    }
  }
  std::vector<NodeSet> partitions;
  partitions.reserve(responsive.size());
  for (const auto& [ring, nodes] : responsive) {
    partitions.push_back(nodes);
  }
  quorum_.assign_device_vote(partitions);
  for (const auto& [id, instance] : instances_) {
    Ring& ring = *instance.ring;
    if (id == *ring.nodes.begin() && !ring.times_out) {
      const bool was_quorate = std::exchange(ring.quorate, quorum_.decide(ring.nodes));
      if (std::erase(unpublished_, instance.ring) > 0 || was_quorate != ring.quorate) {
        publish_view(ring);
      }
    }
  }
}

void Corosync::publish_view(const Ring& ring) {
  model::View view;
  view.ring_seq = ring.seq;
  view.quorate = ring.quorate;
  view.gathering = kFailureDetection;
  view.quorum = quorum_.options();
  for (const NodeId id : nodelist()) {
    view.configured.push_back({id, node_name(id)});
  }
  for (const NodeId id : ring.nodes) {
    view.hosts.push_back({id, node_name(id)});
    if (const std::uint64_t life = instances_.at(id).life; life != 0) {
      view.members.push_back({{id, node_name(id)}, life});
    }
  }
  for (const model::Member& member : view.members) {
    if (const auto& daemon = world_.node(member.id).daemon) {
      daemon->deliver(member.life, controller::ViewChanged{view});
    }
  }
}

void Corosync::join_group(NodeId id) {
  if (is_running(id)) {
    world_.node(id).daemon->joined_as(++lives_);
    instances_.at(id).outbox.emplace_back(GroupChange{lives_});
    send_later(id);
  }
}

void Corosync::leave_group(NodeId id) {
  if (is_running(id)) {
    instances_.at(id).outbox.emplace_back(GroupChange{});
    send_later(id);
  }
}

void Corosync::broadcast(NodeId id, std::string payload) {
  if (is_running(id)) {
    instances_.at(id).outbox.emplace_back(std::move(payload));
    send_later(id);
  }
}

void Corosync::send_later(NodeId id) {
  if (!instances_.at(id).outbox.empty()) {
    world_.loop.after(world_.random.milliseconds(0, 3), [this, id] { send_queued(id); });
  }
}

void Corosync::send_queued(NodeId id) {
  if (!is_running(id) || instances_.at(id).ring->times_out) {
    return;
  }
  Instance& sender = instances_.at(id);
  for (const auto& item : std::exchange(sender.outbox, {})) {
    if (const auto* change = std::get_if<GroupChange>(&item)) {
      if (std::exchange(sender.life, change->life) != change->life) {
        publish_view(*sender.ring);
      }
      continue;
    }
    for (const NodeId receiver : sender.ring->nodes) {
      if (const auto& daemon = world_.node(receiver).daemon) {
        daemon->deliver(instances_.at(receiver).life,
                        controller::MessageArrived{id, std::get<std::string>(item)});
      }
    }
  }
}

}  // namespace mainstay::generated

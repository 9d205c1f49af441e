// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/corosync.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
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
      quorum_(world.scenario.setting("quorum", "two_node"), first_nodes(node_count(world.scenario)),
              world.scenario.number("node1-votes", 1)) {}

void Corosync::reload(const NodeSet& nodelist) {
  quorum_.reload(nodelist);
  for (const auto& [id, instance] : instances_) {
    std::ranges::for_each(instance.group.clients(), &CpgClient::on_reload);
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
}

void Corosync::stop(NodeId id) {
  if (!ring_of(id).empty()) {
    instances_.at(id).ring->times_out = world_.loop.now();
  }
  kill(id);
}

void Corosync::kill(NodeId id) {
  if (const auto instance = instances_.extract(id)) {
    std::ranges::for_each(instance.mapped().group.clients(), &CpgClient::on_corosync_ended);
    connectivity_changed();
  }
}

void Corosync::partition(const NodeSet& side, Duration duration) {
  partitions_[++last_partition_] = side;
  connectivity_changed();
  world_.loop.after(duration, [this, number = last_partition_] {
    world_.trace("a partition heals");
    partitions_.erase(number);
    connectivity_changed();
  });
}

void Corosync::heal(NodeId id) {
  std::erase_if(partitions_, [id](const auto& entry) { return entry.second.contains(id); });
  connectivity_changed();
}

void Corosync::force_quorum(NodeId id) {
  if (is_running(id)) {
    quorum_.force(instances_.at(id).ring->nodes);
    update_quorum();
  }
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
         std::ranges::all_of(partitions_, [&](const auto& entry) {
           return entry.second.contains(one) == entry.second.contains(other);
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
      if (ring.halted) {
        world_.loop.after(Duration{0}, std::exchange(ring.halted, nullptr));
      }
      deliver(id, ring.log.size());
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
  const auto ring = std::make_shared<Ring>(Ring{.id = {*nodes.begin(), 0}, .nodes = nodes});
  std::map<NodeId, NodeSet> survivors;  // by their first node
  for (const NodeId id : nodes) {
    ring->id.seq = std::max(ring->id.seq, stored_ring_seq_[id] + kRingSeqStep);
    if (const Shared& old = instances_.at(id).ring) {
      const auto is_from_old = [&](NodeId other) { return instances_.at(other).ring == old; };
      survivors[*std::ranges::find_if(nodes, is_from_old)].insert(id);
    }
  }
  for (const auto& [first, together] : survivors) {
    end_ring(*instances_.at(first).ring, together);
  }
  for (const NodeId id : nodes) {
    stored_ring_seq_[id] = ring->id.seq;
    instances_.at(id).ring = ring;
    instances_.at(id).delivered = 0;
  }
  const bool is_slow = world_.scenario.has("slow-rings") && world_.random.percent(25);
  step_later(world_.random.milliseconds(1, is_slow ? 1'500 : 30), ring, &Corosync::synchronize);
  world_.loop.after(kLastManStandingWindow, [this, ring] {
    if (is_intact(*ring)) {
      quorum_.window_expired(ring->nodes);
    }
  });
}

/// Nodes that continue together deliver the same items of the old ring: all that one of them has
/// delivered, some more, and all of their own.
void Corosync::end_ring(const Ring& ring, const NodeSet& survivors) {
  std::size_t known = 0;
  for (const NodeId id : survivors) {
    known = std::max(known, instances_.at(id).delivered);
  }
  known += world_.random.between(0, static_cast<std::uint32_t>(ring.log.size() - known));
  for (const NodeId id : survivors) {
    instances_.at(id).survivors = survivors;
    deliver(id, known);
    for (std::size_t index = known; index < ring.log.size(); ++index) {
      if (survivors.contains(ring.log[index].from.host)) {
        group_of(id).deliver(ring.log[index]);
      }
    }
  }
}

/// Every node of the ring takes part in each step of the synchronization.
void Corosync::step_later(Duration delay, const Shared& ring,
                          void (Corosync::*step)(const Shared&)) {
  world_.loop.after(delay, [this, weak = std::weak_ptr(ring), step] {
    const Shared current = weak.lock();
    if (current && is_intact(*current)) {
      (this->*step)(current);
    } else if (current) {
      current->halted = [this, weak, step] { step_later(Duration{0}, weak.lock(), step); };
    }
  });
}

void Corosync::synchronize(const Shared& ring) {
  ProcessGroup::Processes joined;
  std::map<NodeId, NodeSet> down;
  for (const NodeId id : ring->nodes) {
    std::ranges::copy_if(group_of(id).processes(), std::inserter(joined, joined.end()),
                         [id](const auto& process) { return process.first == id; });
    down[id] = down_list(id, *ring);
  }
  for (const NodeId id : ring->nodes) {
    group_of(id).synchronize({ring->id, {ring->nodes.begin(), ring->nodes.end()}}, down[id],
                             joined);
  }
  const bool asks_device = std::ranges::any_of(
      ring->nodes, [this](NodeId id) { return !instances_.at(id).survivors.empty(); });
  const std::uint32_t longest = asks_device ? world_.scenario.number("device-time", 10) : 10;
  step_later(world_.random.milliseconds(0, longest), ring, &Corosync::complete_synchronization);
}

/// Each node sends the nodes that it has lost. A node adopts the list of the largest part that has
/// not lost it.
NodeSet Corosync::down_list(NodeId id, const Ring& ring) const {
  NodeSet best;
  std::pair<std::size_t, std::size_t> best_rank{0, 0};
  for (const NodeId sender : ring.nodes) {
    const Instance& instance = instances_.at(sender);
    const std::vector<NodeId>& before = instance.group.ring().hosts;
    NodeSet lost;
    std::ranges::copy_if(before, std::inserter(lost, lost.end()),
                         [&](NodeId old) { return !instance.survivors.contains(old); });
    const std::pair rank{before.size() - lost.size() + 1, before.size()};
    if (!lost.contains(id) && rank > best_rank) {
      best_rank = rank;
      best = lost;
    }
  }
  return best;
}

void Corosync::complete_synchronization(const Shared& ring) {
  ring->is_synchronizing = false;
  update_quorum();
  for (const NodeId id : ring->nodes) {
    send_later(id);
  }
}

void Corosync::update_quorum() {
  std::map<std::pair<std::uint64_t, NodeId>, NodeSet> responsive;
  for (const auto& [id, instance] : instances_) {
    if (is_responsive(id) && device_outages_ == 0) {
      responsive[{instance.ring->id.seq, instance.ring->id.representative}].insert(id);
    }
  }
  std::vector<NodeSet> partitions;
  partitions.reserve(responsive.size());
  for (const auto& [ring, nodes] : responsive) {
    partitions.push_back(nodes);
  }
  quorum_.assign_device_vote(partitions);
  for (auto& [id, instance] : instances_) {
    Ring& ring = *instance.ring;
    if (ring.is_synchronizing || ring.times_out) {
      continue;
    }
    if (id == *ring.nodes.begin()) {
      ring.quorate = quorum_.decide(ring.nodes);
    }
    if (ring.quorate) {
      quorate_.emplace(id, ring.id.seq);
    }
    if (instance.quorum.ring != ring.id || instance.quorum.quorate != ring.quorate) {
      instance.quorum = {ring.id, ring.quorate};
      for (CpgClient* client : instance.group.clients()) {
        client->on_quorum(instance.quorum);
      }
    }
  }
}

void Corosync::connect(CpgClient& client) {
  Instance& instance = instances_.at(client.self().host);
  instance.group.add(client);
  client.on_quorum(instance.quorum);
}

bool Corosync::answers(NodeId id) const {
  return is_responsive(id) && !instances_.at(id).ring->is_synchronizing;
}

membership::Link::Configuration Corosync::configuration() const {
  membership::Link::Configuration configuration{
      .nodes = {},
      .timeout = kFailureDetection + Duration{world_.scenario.number("device-time", 0)},
      .quorum = quorum_.options()};
  for (const NodeId id : nodelist()) {
    configuration.nodes.push_back({id, world_.scenario.has("host-name") ? "" : node_name(id)});
    if (const std::size_t votes = quorum_.votes_of({id}); votes != 1) {
      configuration.votes[id] = static_cast<std::uint32_t>(votes);
    }
  }
  return configuration;
}

void Corosync::submit(Ordered item) {
  const NodeId id = item.from.host;
  std::vector<Ordered>& outbox = instances_.at(id).outbox;
  outbox.push_back(std::move(item));
  if (outbox.size() == 1) {
    send_later(id);
  }
}

void Corosync::send_later(NodeId id) {
  if (!instances_.at(id).outbox.empty()) {
    world_.loop.after(world_.random.milliseconds(0, 2), [this, id] { send_queued(id); });
  }
}

void Corosync::send_queued(NodeId id) {
  if (!is_running(id) || !answers(id) || instances_.at(id).ring->times_out) {
    return;
  }
  const Shared ring = instances_.at(id).ring;
  std::ranges::move(std::exchange(instances_.at(id).outbox, {}), std::back_inserter(ring->log));
  for (const NodeId receiver : ring->nodes) {
    world_.loop.after(world_.random.milliseconds(0, 2),
                      [this, receiver, ring, until = ring->log.size()] {
                        if (is_responsive(receiver) && instances_.at(receiver).ring == ring) {
                          deliver(receiver, until);
                        }
                      });
  }
}

void Corosync::deliver(NodeId id, std::size_t until) {
  Instance& instance = instances_.at(id);
  while (instance.delivered < until) {
    instance.group.deliver(instance.ring->log[instance.delivered++]);
  }
}

}  // namespace mainstay::simulation

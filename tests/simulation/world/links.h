// SPDX-License-Identifier: Apache-2.0
// The TCP connections between cluster nodes and remote nodes. Data that cannot be delivered waits,
// even after its sender has closed the connection, so a remote node can receive outdated orders.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>

#include "core/controller/context/effect.h"
#include "core/controller/context/event.h"
#include "core/node/links.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Node;
struct World;

class Links {
 public:
  explicit Links(World& world) : world_(world) {}

  void open(Node& from, const controller::OpenLink& request);
  void send(const Node& from, std::uint64_t link, const std::string& frame);
  void close(const Node& from, std::uint64_t link);
  bool was_ever_connected(NodeId remote) const { return connected_.contains(remote); }
  void beat(const Node& from);
  /// The node's daemon has ended. Its peers learn of that only if its kernel still runs.
  void close_all(const Node& of, bool has_kernel);

 private:
  struct End {
    Node* node = nullptr;
    std::uint64_t link = 0;
    bool is_open = true;
    std::deque<controller::Event> inbox = {};
  };
  struct Connection {
    std::array<End, 2> ends;  ///< The cluster node is first.
    std::string identity;
    Duration silence{0};
  };
  using Shared = std::shared_ptr<Connection>;

  static End& peer_of(Connection& connection, const Node& node);
  bool can_reach(const Node& member, const Node& remote) const;
  void push(const Shared& connection, End& to, controller::Event event);
  void deliver(const Shared& connection, End& to);
  void watch(const Shared& connection);

  World& world_;
  std::map<NodeId, std::map<std::uint64_t, Shared>> open_;
  NodeSet connected_;
  std::uint64_t accepted_ = 0;
};

/// The links of one daemon.
class NodeLinks final : public node::OutgoingLinks {
 public:
  NodeLinks(simulation::Links& links, Node& node) : links_(links), node_(node) {}

  void open(const controller::OpenLink& request) override { links_.open(node_, request); }
  void send(std::uint64_t link, std::string_view frame) override {
    links_.send(node_, link, std::string(frame));
  }
  void close(std::uint64_t link) override { links_.close(node_, link); }
  void beat() override { links_.beat(node_); }

 private:
  simulation::Links& links_;
  Node& node_;
};

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// Ledgers with ordered delivery in each partition, slow disks and faults.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/records/ledger.h"

namespace mainstay::records {

class Cluster {
 public:
  struct Node {
    std::optional<Ledger> daemon;
    Copy disk;
    std::optional<Copy> storing;
    Standing standing;  ///< as the last daemon has left it
    Membership membership;
    std::deque<Message> outbox;
    bool is_isolated = false;
  };

  explicit Cluster(std::uint32_t size) {
    for (std::uint32_t id = 1; id <= size; ++id) {
      nodes[id].daemon.emplace(id, Copy{});
      votes_[id] = 1;
    }
    regroup();
  }

  Ledger& ledger(std::uint32_t id) { return nodes.at(id).daemon.value(); }

  void start(std::uint32_t id) {
    if (Node& node = nodes.at(id); !node.daemon) {
      node.daemon.emplace(id, node.disk, node.standing);
      regroup();
    }
  }
  void crash(std::uint32_t id) {
    Node& node = nodes.at(id);
    Node next;
    next.disk = node.disk;
    next.standing = node.daemon ? node.daemon->standing() : node.standing;
    next.is_isolated = node.is_isolated;
    node = std::move(next);
    regroup();
  }
  void power_off(std::uint32_t id) {
    crash(id);
    nodes.at(id).standing = {};
  }
  void fence(std::uint32_t by, std::uint32_t target) {
    power_off(target);
    for (const std::uint32_t id : NodeIds(nodes.at(by).membership.members)) {
      nodes.at(id).membership.down.insert(target);
      ledger(id).set_membership(nodes.at(id).membership);
    }
  }
  void set_isolated(std::uint32_t id, bool is_isolated) {
    nodes.at(id).is_isolated = is_isolated;
    regroup();
  }

  Status write(std::uint32_t id, const std::string& value, std::uint64_t origin = 0) {
    Result<Message> message =
        ledger(id).prepare({"db", ledger(id).record_of("db").version, value, origin});
    if (!message) {
      return message.error();
    }
    nodes.at(id).outbox.push_back(std::move(*message));
    return Done{};
  }

  /// Delivers the node's next message. With `is_cut`, the network splits after only the sender has
  /// received it. Returns false if there is none.
  bool deliver(std::uint32_t id, bool is_cut = false) {
    Node& node = nodes.at(id);
    if (std::optional<Message> next = node.daemon ? node.daemon->take_message() : std::nullopt) {
      node.outbox.push_back(std::move(*next));
    }
    if (node.outbox.empty()) {
      return false;
    }
    for (const std::uint32_t member : is_cut ? NodeIds{id} : node.membership.members) {
      static_cast<void>(ledger(member).apply(id, node.outbox.front()));
    }
    node.outbox.pop_front();
    if (is_cut) {
      set_isolated(id, !node.is_isolated);
    }
    return true;
  }

  /// Begins or ends a write of the disk. Returns false if there is none.
  bool store(std::uint32_t id, bool succeeds = true) {
    Node& node = nodes.at(id);
    if (!node.storing) {
      node.storing = node.daemon ? node.daemon->take_copy_to_store() : std::nullopt;
      return node.storing.has_value();
    }
    node.disk = succeeds ? *node.storing : node.disk;
    node.storing.reset();
    ledger(id).store_ended(succeeds);
    return true;
  }

  void settle() {
    while (std::ranges::any_of(
        nodes, [this](const auto& node) { return deliver(node.first) || store(node.first); })) {
    }
  }

  /// The value after settle(), if it is durable.
  std::optional<std::string> read(std::uint32_t id) {
    settle();
    return ledger(id).is_durable("db") ? std::optional(ledger(id).record_of("db").value)
                                       : std::nullopt;
  }

  std::map<std::uint32_t, Node> nodes;

 private:
  void regroup() {
    for (const bool side : {false, true}) {
      Membership next{.round = ++rounds_, .votes = votes_};
      for (const auto& [id, node] : nodes) {
        if (node.daemon && node.is_isolated == side) {
          next.members.insert(id);
          next.down.insert(node.membership.down.begin(), node.membership.down.end());
        }
      }
      std::erase_if(next.down, [&](std::uint32_t id) { return next.members.contains(id); });
      for (const std::uint32_t id : next.members) {
        if (nodes.at(id).membership.members != next.members) {
          nodes.at(id).membership = next;
          ledger(id).set_membership(next);
        }
      }
    }
  }

  std::map<std::uint32_t, std::uint64_t> votes_;
  std::uint64_t rounds_ = 0;
};

}  // namespace mainstay::records

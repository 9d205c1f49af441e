// SPDX-License-Identifier: Apache-2.0
// The requests that remote nodes relay to this cluster node for their local clients.
#pragma once

#include <cstdint>
#include <map>

#include "core/base/while_alive.h"
#include "core/node/links.h"
#include "core/node/role.h"
#include "core/os/loop.h"

namespace mainstay::node {

/// The role receives the requests from the loop, with IDs that local clients do not have.
class RelayedRequests {
 public:
  RelayedRequests(os::Loop& loop, Links& links, Role& role)
      : loop_(loop), links_(links), role_(role) {}

  void add_link(std::uint64_t link) { by_link_[link]; }
  /// Withdraws the link's requests.
  void remove_link(std::uint64_t link);
  void receive(const controller::Relayed& relayed);
  /// Does nothing unless `id` is that of a relayed request.
  void answer(std::uint64_t id, const ipc::Reply& reply);

 private:
  struct Origin {
    std::uint64_t link = 0;
    std::uint64_t id = 0;  ///< on the remote node
  };

  void take_request(const controller::Relayed& relayed);
  void withdraw(std::uint64_t id);
  void reply_on(const Origin& origin, const ipc::Reply& reply);

  os::Loop& loop_;
  Links& links_;
  Role& role_;
  /// The open links, each with the local IDs of its requests by their remote IDs.
  std::map<std::uint64_t, std::map<std::uint64_t, std::uint64_t>> by_link_;
  std::map<std::uint64_t, Origin> requests_;
  std::uint64_t last_request_ = 1ULL << 62U;
  WhileAlive while_alive_;
};

}  // namespace mainstay::node

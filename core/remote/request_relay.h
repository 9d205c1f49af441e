// SPDX-License-Identifier: Apache-2.0
// The requests of a remote node's local clients, on their way to the cluster. A request waits while
// the node has no session. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "core/base/time.h"
#include "core/controller/wire/link_protocol.h"
#include "core/ipc/protocol.h"

namespace mainstay::remote {

/// The control socket limits the number of requests.
class RequestRelay {
 public:
  /// Longer than the cluster needs to replace a lost node, and shorter than a default action
  /// timeout.
  static constexpr Duration kSessionTimeout{18'000};
  /// How long a node queues writes and uses its copies of the status. Corosync needs up to 66 s to
  /// replace a lost node with the timeouts that cloud providers require.
  static constexpr Duration kOutageTimeout{120'000};
  /// The rest of the link's window is for the two copies of the status.
  static constexpr std::size_t kWindow = controller::link::kWindow - 2;

  struct Outputs {
    std::function<void(std::uint64_t link, const std::string& frame)> send;
    std::function<void(std::uint64_t id, const ipc::Reply& reply)> answer;
    std::function<void(const Error& error)> lose;  ///< A queued request has failed.
  };
  explicit RequestRelay(Outputs outputs) : outputs_(std::move(outputs)) {}

  /// Each request is answered once, unless it is withdrawn. `command` is for the audit log.
  void add(std::uint64_t id, const ipc::Request& request, const std::string& command,
           TimePoint now);
  void withdraw(std::uint64_t id);
  /// Withdraws a waiting request that the caller then carries out. False if it was sent, and must
  /// not take effect twice.
  bool take_back(std::uint64_t id);
  /// The caller answers a waiting request now. It keeps its place for up to kOutageTimeout, and
  /// cannot be withdrawn. False if it is not repeatable, or if there are too many requests.
  bool queue(std::uint64_t id, TimePoint now);
  void take_reply(std::uint64_t id, const std::string& body);
  /// Call it after every event, and regularly. `link`: of the session, or 0.
  void advance(std::uint64_t link, TimePoint now);

  bool has_waiting_clients() const { return pending_.size() > queued_; }
  bool has_queued() const { return queued_ > 0; }
  bool is_waiting(std::uint64_t id) const {
    return pending_.contains(id) && !pending_.at(id).is_queued;
  }

  static Error not_connected();

 private:
  struct Pending {
    std::string frame;
    bool is_repeatable = false;
    TimePoint deadline;
    std::uint64_t link = 0;  ///< on which it was sent
    bool is_queued = false;
  };
  static constexpr std::size_t kMaxQueued = 1'000;

  void finish(std::uint64_t id, const ipc::Reply& reply);

  Outputs outputs_;
  std::map<std::uint64_t, Pending> pending_;
  std::size_t queued_ = 0;
};

}  // namespace mainstay::remote

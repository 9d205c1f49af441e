// SPDX-License-Identifier: Apache-2.0
// The requests of a remote node's local clients, on their way to the cluster. A request waits while
// the node has no session. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "core/base/time.h"
#include "core/ipc/protocol.h"

namespace mainstay::remote {

/// The control socket limits the number of requests.
class RequestRelay {
 public:
  /// Longer than the cluster needs to replace a lost node, and shorter than a default action
  /// timeout.
  static constexpr Duration kSessionTimeout{18'000};

  struct Outputs {
    std::function<void(std::uint64_t link, const std::string& frame)> send;
    std::function<void(std::uint64_t id, const ipc::Reply& reply)> answer;
  };
  explicit RequestRelay(Outputs outputs) : outputs_(std::move(outputs)) {}

  /// Each request is answered once, unless it is withdrawn. `command` is for the audit log.
  void add(std::uint64_t id, const ipc::Request& request, const std::string& command,
           TimePoint now);
  void withdraw(std::uint64_t id);
  void take_reply(std::uint64_t id, const std::string& body);
  /// Call it after every event, and regularly. `link`: of the session, or 0.
  void advance(std::uint64_t link, TimePoint now);

  bool is_empty() const { return pending_.empty(); }
  /// Whether that request is unanswered, and the cluster may receive it twice.
  bool is_repeatable(std::uint64_t id) const {
    return pending_.contains(id) && pending_.at(id).is_repeatable;
  }

  static Error not_connected();

 private:
  struct Pending {
    std::string frame;
    bool is_repeatable = false;
    TimePoint deadline;
    std::uint64_t link = 0;  ///< on which it was sent
  };

  Outputs outputs_;
  std::map<std::uint64_t, Pending> pending_;
};

}  // namespace mainstay::remote

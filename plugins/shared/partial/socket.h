// SPDX-License-Identifier: Apache-2.0
// Sockets that an observation uses within its timeout.
#pragma once

#include <chrono>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_descriptor.h"
#include "core/agent/mainstay_agent_process.h"

namespace mainstay::partial {

/// The time for the comparison of a replica with its primary. It allows for one lost SYN. A longer
/// one would delay the failover from a primary that has stopped responding.
inline constexpr std::chrono::milliseconds kReplicaCheckTime{1'200};

/// Ends shortly before the action's timeout, and when the action is cancelled.
class TimeLimit {
 public:
  /// `context` must outlive this.
  explicit TimeLimit(const agent::ActionContext& context,
                     std::chrono::milliseconds longest = std::chrono::milliseconds::max());

  bool has_passed() const { return deadline_.has_passed() || context_.is_cancelled(); }
  /// Waits for events of poll(). Returns false if the limit has passed.
  bool await(int socket, short events) const;
  /// Waits briefly, between two queries of a server. Returns false if the limit has passed.
  bool pause() const;

 private:
  const agent::ActionContext& context_;
  agent::detail::Deadline deadline_;
};

/// TimeLimit::await() with all of the action's time.
bool await(const agent::ActionContext& context, int socket, short events);

/// Whether a connected Unix socket leads to a listener that this running process has opened. False
/// for any other kind of socket.
bool is_connected_to(int socket, const agent::Process& server);

}  // namespace mainstay::partial

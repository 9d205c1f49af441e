// SPDX-License-Identifier: Apache-2.0
// The connections between cluster nodes and remote nodes. Their events, LinkFrame and LinkClosed,
// arrive through Node::handle(), and never from inside these calls.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/controller/context/effect.h"

namespace mainstay::node {

class Links {
 public:
  virtual ~Links() = default;

  /// Both ignore a link that has ended.
  virtual void send(std::uint64_t link, std::string_view frame) = 0;
  virtual void close(std::uint64_t link) = 0;
  /// Sends a heartbeat on every link. Call it every link::kHeartbeat. It may report a silent link
  /// immediately.
  virtual void beat() = 0;
};

/// The side of a cluster node.
class OutgoingLinks : public Links {
 public:
  virtual void open(const controller::OpenLink& request) = 0;
};

}  // namespace mainstay::node

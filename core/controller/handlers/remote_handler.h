// SPDX-License-Identifier: Apache-2.0
// Applies the ordered messages about remote nodes. RemoteSessions and RemoteDeadlines do the work.
#pragma once

#include <cstdint>

#include "core/controller/handlers/action_handler.h"

namespace mainstay::controller {

class RemoteHandler {
 public:
  struct Parts {
    Replica& replica;
    RemoteSessions& sessions;
    FencingCoordinator& fencer;
    DesignatedController& dc;
    AttributeHandler& attributes;
    ActionHandler& actions;
  };
  RemoteHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  void apply(std::uint32_t from, WallTime sent, const RemoteConnected& message);
  void apply(std::uint32_t from, const RemoteUnreachable& message);
  void apply(const RemoteLost& message);
  void apply(const RemoteReturned& message);
  void apply(std::uint32_t from, WallTime sent, const RemoteReport& message);
  /// Call it after every message. See Replica::take_connection_results().
  void apply_connection_results(WallTime sent);

 private:
  Context& node_;
  Parts parts_;
};

}  // namespace mainstay::controller

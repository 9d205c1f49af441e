// SPDX-License-Identifier: Apache-2.0
// Applies the ordered messages about fencing. FencingCoordinator does the work.
#pragma once

#include <cstdint>

#include "core/controller/clients/fencing_requests.h"
#include "core/controller/context/history.h"
#include "core/controller/departure/departure.h"

namespace mainstay::controller {

class FencingHandler {
 public:
  struct Parts {
    Replica& replica;
    History& history;
    Clients& clients;
    FencingRequests& requests;
    FencingCoordinator& fencer;
    DesignatedController& dc;
    Departure& departure;
  };
  FencingHandler(Context& node, Parts parts) : node_(node), parts_(parts) {}

  void apply(const FenceRequested& message);
  void apply(std::uint32_t from, const FenceStep& message);
  void apply(std::uint32_t from, WallTime sent, const FenceEnded& message);
  void apply(std::uint32_t from, WallTime sent, const PowerOnEnded& message);
  void apply(std::uint32_t from, const ForgetPast& message);
  void apply(std::uint32_t from, const Returned& message);
  /// If the cluster has fenced this node, it sends Returned.
  void report_return(bool runs_resources);

 private:
  Context& node_;
  Parts parts_;
};

}  // namespace mainstay::controller

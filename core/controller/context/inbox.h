// SPDX-License-Identifier: Apache-2.0
// Turns the payloads of corosync into messages, and keeps them while the DC needs a stable CIB.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class Inbox {
 public:
  Inbox(Context& node, Transport& transport) : node_(node), transport_(transport) {}

  /// The messages of one payload, or of one that was sent in pieces.
  struct Delivery {
    std::uint32_t from = 0;
    std::vector<Envelope> envelopes;
    std::size_t bytes = 0;
  };
  /// None if more pieces follow, or if the payload is invalid. That is logged.
  std::optional<Delivery> decode(std::uint32_t from, const std::string& payload);

  /// Returns false if the deferred messages may not wait any longer.
  bool defer(Delivery delivery);
  bool has_deferred() const { return !deferred_.empty(); }
  Delivery& oldest() { return deferred_.front(); }
  void drop_oldest();

 private:
  Context& node_;
  Transport& transport_;
  std::deque<Delivery> deferred_;  ///< see DesignatedController::defers_messages()
  std::size_t deferred_bytes_ = 0;
};

}  // namespace mainstay::controller

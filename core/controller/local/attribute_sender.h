// SPDX-License-Identifier: Apache-2.0
// Sends this node's transient attributes to the cluster when they are due.
#pragma once

#include <optional>

#include "core/controller/context/context.h"
#include "core/controller/local/own_attributes.h"

namespace mainstay::controller {

/// It fits 32 bits on the wire.
inline constexpr Duration kMaxDampening = std::chrono::days{30};

class AttributeSender {
 public:
  explicit AttributeSender(Context& node) : node_(node) {}

  const OwnAttributes& own() const { return own_; }
  OwnAttributes& own() { return own_; }
  /// The watchdog timeout that this node announces, if any.
  std::optional<std::string> watchdog() const;

  /// Logs a warning if the node has too many attributes.
  void set(const model::AttributeUpdate& update);
  void send_due();

 private:
  Context& node_;
  OwnAttributes own_;
  std::optional<TimePoint> armed_;
};

}  // namespace mainstay::controller

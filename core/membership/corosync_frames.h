// SPDX-License-Identifier: Apache-2.0
// The frames between mainstayd and its mainstay-corosync on a stream socket. Pure. kProtocol
// ensures that both are of one release.
//
//   to mainstay-corosync:    payload, leave, ping
//   from mainstay-corosync:  view, message, ping, device, end (its last word: why)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "core/base/result.h"
#include "core/model/view.h"

namespace mainstay::membership {

/// Changes with every change of a frame: a daemon that has outlived an upgrade must notice.
inline constexpr int kProtocol = 4;
/// Largest frame: a payload and what goes before it.
inline constexpr std::size_t kMaxFrame = 1UL << 20U;

struct PayloadFrame {
  std::string_view payload;
};
struct LeaveFrame {};
struct ViewFrame {
  model::Node self;
  model::View view;
};
struct MessageFrame {
  std::uint32_t from = 0;
  std::string_view payload;
};
struct EndFrame {
  Error reason;
};
/// mainstay-corosync returns it to show that its loop is running.
struct PingFrame {};
/// Whether a configured quorum device gives this node no vote. It is sent when that changes.
struct DeviceFrame {
  bool is_silent = false;
};
using Frame = std::variant<PayloadFrame, LeaveFrame, ViewFrame, MessageFrame, EndFrame, PingFrame,
                           DeviceFrame>;

std::string encode(const Frame& frame);

/// Cuts a stream into frames.
class FrameReader {
 public:
  void add(std::string_view bytes);
  /// The next whole frame, if there is one; what it refers to lives until the next add(). Errors:
  /// malformed; nothing after it can be read.
  Result<std::optional<Frame>> next();

 private:
  std::string buffer_;
  std::size_t taken_ = 0;
};

}  // namespace mainstay::membership

// SPDX-License-Identifier: Apache-2.0
// The frames between mainstayd and mainstay-remote-link, which are of the same release.
#pragma once

#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "core/ipc/protocol.h"

namespace mainstay::daemon {

struct PipeFrame {
  static constexpr int kDescriptor = 3;  ///< of the socket in mainstay-remote-link
  /// Of one frame, and of all that wait to be written.
  static constexpr std::size_t kMaxSize = 2 * ipc::kMaxFrame;

  enum class Kind : char {
    open = 'O',  ///< the data is the node, address, port and key host, separated by NUL
    frame = 'F',
    close = 'C',  ///< towards mainstayd, the data is the LinkFault as one byte, and the reason
    beat = 'B',
  };
  Kind kind = Kind::beat;
  std::uint64_t link = 0;
  std::string_view data{};

  std::string encode() const {
    std::string bytes(1 + sizeof link, static_cast<char>(kind));
    std::memcpy(&bytes[1], &link, sizeof link);
    bytes += data;
    return bytes;
  }
  /// The result refers to `bytes`. A truncated frame is read as one for no link.
  static PipeFrame decode(std::string_view bytes) {
    PipeFrame decoded{.kind = Kind::frame};
    if (bytes.size() > sizeof link) {
      decoded = {static_cast<Kind>(bytes[0]), 0, bytes.substr(1 + sizeof link)};
      std::memcpy(&decoded.link, &bytes[1], sizeof link);
    }
    return decoded;
  }
};

}  // namespace mainstay::daemon

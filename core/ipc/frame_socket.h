// SPDX-License-Identifier: Apache-2.0
// Frames over a local socket, for an event loop.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <boost/asio/local/stream_protocol.hpp>

#include "core/base/result.h"

namespace mainstay::ipc {

/// Reads one frame, then calls `done`. The socket must outlive the call.
/// Errors: Errc::limit_exceeded if the frame is longer than `longest`, Errc::unavailable if the
/// connection has ended.
void read_frame(boost::asio::local::stream_protocol::socket& socket, std::size_t maximum,
                std::function<void(Result<std::string> body)> done);

/// Threading: reactor only. Lives while it is open or referenced. The callbacks are never called
/// from inside send() or close(), and not after close().
class FrameSocket : public std::enable_shared_from_this<FrameSocket> {
 public:
  using Socket = boost::asio::local::stream_protocol::socket;

  /// `longest`: of one frame, and of all that wait to be written.
  FrameSocket(Socket socket, std::size_t maximum) : socket_(std::move(socket)), maximum_(maximum) {}

  struct Handlers {
    std::function<void(const std::string& frame)> on_frame;
    std::function<void()> on_end;  ///< the other end has gone, or sends what is too long
  };
  void start(Handlers handlers);
  /// False, and nothing is sent: it is too long, or the other end has too much to read already.
  bool send(std::string_view body);
  void close();

 private:
  void read();
  void write();
  void fail();

  Socket socket_;
  std::size_t maximum_;
  Handlers handlers_;
  std::string out_;      // being written
  std::string waiting_;  // to be written next
  bool open_ = true;
};

}  // namespace mainstay::ipc

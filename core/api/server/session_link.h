// SPDX-License-Identifier: Apache-2.0
// The gate's end of one login: its requests, and the browsers that listen for changes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/api/session/messages.h"
#include "core/api/transport/https_server.h"
#include "core/ipc/frame_socket.h"

namespace mainstay::api {

/// Threading: reactor only. The session ends when this is closed or gone.
class SessionLink : public std::enable_shared_from_this<SessionLink> {
 public:
  using Answered = std::function<void(const ApiResponse& response)>;
  using Listener = std::shared_ptr<HttpsServer::Exchange>;
  static constexpr std::chrono::seconds kLoginTimeout{20};
  static constexpr std::size_t kMaxRequests = 32;  ///< concurrently
  static constexpr std::size_t kMaxListeners = 8;

  explicit SessionLink(boost::asio::io_context& io) : io_(io), timeout_(io) {}
  SessionLink(const SessionLink&) = delete;
  SessionLink& operator=(const SessionLink&) = delete;
  ~SessionLink();

  /// `who`: Login or HostLogin. `ended` is called if the session ends by itself later on.
  void log_in(const std::string& socket_path, const ToSession& who, Answered answered,
              std::function<void()> ended);
  /// `request.id` is for this class to fill in.
  void ask(ApiRequest request, Answered answered);
  /// The listener receives the state's version now, and after each change.
  void listen(Listener listener);
  /// Sends listeners a keepalive event that a page can see, and removes those that have closed.
  void beat();
  bool has_listeners() const { return !listeners_.empty(); }
  void close();

 private:
  void on_frame(const std::string& frame);
  void on_end(const ApiResponse& reason);

  boost::asio::io_context& io_;
  boost::asio::steady_timer timeout_;
  std::shared_ptr<ipc::FrameSocket> socket_;
  std::function<void()> ended_;
  std::uint64_t next_id_ = 0;
  std::map<std::uint64_t, Answered> requested_;
  std::vector<Listener> listeners_;
  std::string change_;  ///< the last event; empty: none yet
};

}  // namespace mainstay::api

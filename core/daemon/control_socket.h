// SPDX-License-Identifier: Apache-2.0
// The operators' socket: accepts root and members of group haclient, reads requests, writes
// replies.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/result.h"
#include "core/base/while_alive.h"
#include "core/ipc/protocol.h"
#include "core/node/clients.h"

namespace mainstay::daemon {

/// Threading: reactor only. Lifetime: the handlers outlive the socket.
/// Limits: kMaxClients connections, one request at a time on each, frames up to ipc::kMaxFrame.
class ControlSocket final : public node::Clients {
 public:
  static constexpr std::size_t kMaxClients = 192;
  /// Of those, the clients that wait for the cluster. The rest is reserved for `status` and for the
  /// agents, whose actions the waiting clients wait for.
  static constexpr std::size_t kMaxWaitingClients = 64;

  struct Handlers {
    /// Each request is answered by exactly one call of answer() with this id, or the client goes
    /// away first.
    std::function<void(std::uint64_t id, ipc::Request request, const node::Peer& peer)> on_request;
    /// Also for an ipc::Hold that was granted.
    std::function<void(std::uint64_t id)> on_client_gone;
  };

  ControlSocket(boost::asio::io_context& io, Handlers handlers);
  ControlSocket(const ControlSocket&) = delete;
  ControlSocket& operator=(const ControlSocket&) = delete;
  ~ControlSocket() override;

  /// Replaces a stale socket file; the caller holds the daemon's lock, so nobody else listens
  /// there.
  Status listen(const std::string& path);
  void answer(std::uint64_t id, ipc::Reply reply) override;
  /// Stops accepting; replies under way are still written.
  void close() override;

 private:
  class Session;
  void accept_next();
  void accept_later();
  void give_back_memory_later();
  void drop(std::uint64_t session);

  boost::asio::io_context& io_;
  Handlers handlers_;
  boost::asio::local::stream_protocol::acceptor acceptor_;
  boost::asio::steady_timer accept_retry_;
  boost::asio::steady_timer trim_;
  std::string path_;
  std::uint64_t next_id_ = 1;
  std::map<std::uint64_t, std::shared_ptr<Session>> sessions_;
  std::map<std::uint64_t, std::uint64_t> requests_;  // request id -> session id
  std::set<std::uint64_t> long_waits_;               // request ids
  std::set<std::uint64_t> holds_;  // request ids that stay in requests_ after a grant
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon

// SPDX-License-Identifier: Apache-2.0
// mainstayd's links to remote nodes, and the requests that arrive on them. mainstay-remote-link
// does the network I/O; it is started for the first link, and again if it has died.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/base/while_alive.h"
#include "core/controller/effect.h"
#include "core/controller/event.h"
#include "core/daemon/control_socket.h"
#include "core/daemon/link_pipe.h"
#include "core/executor/spawn.h"
#include "core/ipc/frame_socket.h"

namespace mainstay::daemon {

/// Threading: reactor only. No handler is called from inside a method.
class RemoteLinks {
 public:
  using EventHandler = std::function<void(const controller::Event&)>;

  /// `clients` receives the relayed requests, with ids that ControlSocket does not use.
  RemoteLinks(boost::asio::io_context& io, std::string program, EventHandler on_event,
              ControlSocket::Handlers clients);
  RemoteLinks(const RemoteLinks&) = delete;
  RemoteLinks& operator=(const RemoteLinks&) = delete;
  /// The process delivers what it has received, and then exits.
  ~RemoteLinks();

  void perform(const controller::OpenLink& effect);
  void perform(const controller::SendOnLink& effect);
  void perform(const controller::CloseLink& effect);
  void perform(const controller::BeatLinks& effect);
  void perform(const controller::Relayed& effect);

  /// Does nothing unless `id` is that of a relayed request.
  void answer(std::uint64_t id, const ipc::Reply& reply);

 private:
  struct Origin {
    std::uint64_t link = 0;
    std::uint64_t id = 0;  ///< on the remote node
  };

  Status start();
  void send(const PipeFrame& frame);
  void receive(const PipeFrame& frame);
  void fail_all(const std::string& reason);
  void take_request(const controller::Relayed& relayed);
  void forget(std::uint64_t link);
  void withdraw(std::uint64_t id);
  void reply_on(const Origin& origin, const ipc::Reply& reply);

  boost::asio::io_context& io_;
  std::string program_;
  EventHandler on_event_;
  ControlSocket::Handlers clients_;
  executor::Child child_;
  std::shared_ptr<ipc::FrameSocket> pipe_;
  int unanswered_beats_ = 0;
  /// The open links, each with the local ids of its requests by their remote ids.
  std::map<std::uint64_t, std::map<std::uint64_t, std::uint64_t>> links_;
  std::map<std::uint64_t, Origin> requests_;
  std::uint64_t last_request_ = 1ULL << 62U;
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon

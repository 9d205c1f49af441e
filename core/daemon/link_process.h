// SPDX-License-Identifier: Apache-2.0
// mainstayd's links to remote nodes. mainstay-remote-link does the network I/O; it is started for
// the first link, and again if it has died.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/base/while_alive.h"
#include "core/controller/context/event.h"
#include "core/daemon/link_pipe.h"
#include "core/ipc/frame_socket.h"
#include "core/node/links.h"
#include "core/os/linux/spawn.h"

namespace mainstay::daemon {

class LinkProcess final : public node::OutgoingLinks {
 public:
  using EventHandler = std::function<void(const controller::Event&)>;

  LinkProcess(boost::asio::io_context& io, std::string program, EventHandler on_event);
  LinkProcess(const LinkProcess&) = delete;
  LinkProcess& operator=(const LinkProcess&) = delete;
  /// The process delivers what it has received, and then exits.
  ~LinkProcess() override;

  void open(const controller::OpenLink& request) override;
  void send(std::uint64_t link, std::string_view frame) override;
  void close(std::uint64_t link) override;
  void beat() override;

 private:
  Status start();
  void send(const PipeFrame& frame);
  void receive(const PipeFrame& frame);
  void fail_all(const std::string& reason);

  boost::asio::io_context& io_;
  std::string program_;
  EventHandler on_event_;
  os::Child child_;
  std::shared_ptr<ipc::FrameSocket> pipe_;
  int unanswered_beats_ = 0;
  std::set<std::uint64_t> links_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon

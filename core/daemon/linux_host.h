// SPDX-License-Identifier: Apache-2.0
// Runs a node on this machine: the event loop, the signals and the control socket of mainstayd and
// mainstay-remoted.
#pragma once

#include <functional>

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include "core/daemon/control_socket.h"
#include "core/daemon/options.h"
#include "core/node/node.h"
#include "core/os/linux/kernel_watchdog.h"
#include "core/os/linux/notify_socket.h"

namespace mainstay::daemon {

/// Holds back SIGTERM until there is a LinuxHost. It would otherwise end a daemon that is starting,
/// and leave the resources of its predecessor running.
void defer_termination();

class LinuxHost {
 public:
  /// `system` must run on `io`. Both outlive the host.
  LinuxHost(boost::asio::io_context& io, os::System system, const Options& options,
            node::Service service);

  node::Node& node() { return node_; }

  /// Opens the control socket and starts the node. `on_hangup` handles SIGHUP.
  Status start(node::Role& role, std::function<void()> on_hangup);
  /// Runs the loop until the node exits. Returns the exit status.
  int run();

 private:
  void await_signal();

  WhileAlive while_alive_;
  boost::asio::io_context& io_;
  std::string socket_path_;
  os::NotifySocket manager_;
  os::KernelWatchdog watchdog_;
  ControlSocket socket_;
  boost::asio::signal_set signals_;
  bool is_terminable_;  ///< before any child process inherits the signal mask
  node::Node node_;
  node::Role* role_ = nullptr;
  std::function<void()> on_hangup_;
  int exit_status_ = 0;
};

}  // namespace mainstay::daemon

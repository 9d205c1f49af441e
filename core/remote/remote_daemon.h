// SPDX-License-Identifier: Apache-2.0
// mainstay-remoted's event loop: it passes events to RemoteController and performs the effects.
#pragma once

#include <optional>
#include <vector>

#include <boost/asio/signal_set.hpp>

#include "core/daemon/cluster_engine.h"
#include "core/daemon/control_socket.h"
#include "core/daemon/options.h"
#include "core/daemon/service_manager.h"
#include "core/daemon/timer_table.h"
#include "core/daemon/watchdog.h"
#include "core/executor/agent_executor.h"
#include "core/remote/listener.h"
#include "core/remote/remote_controller.h"
#include "core/remote/request_relay.h"

namespace mainstay::remote {

/// Threading: reactor only. Both arguments outlive it. It stops the reactor when it has left.
class RemoteDaemon {
 public:
  RemoteDaemon(boost::asio::io_context& io, const daemon::Options& options);

  /// Errors: the port, the control socket or the watchdog cannot be opened.
  Status start(const std::string& address, std::uint16_t port);

 private:
  struct Performer;

  void handle(const controller::Event& event);
  void run(controller::RunAction&& action);
  void on_request(std::uint64_t id, const ipc::Request& request, const daemon::Peer& peer);
  void follow_watchdog();
  void beat();
  void await_signal();
  void stop_or_hand_over();
  void shut_down();
  void exit();

  boost::asio::io_context& io_;
  const daemon::Options& options_;
  executor::TimerService timer_service_;
  daemon::TimerTable timers_;
  executor::AgentExecutor executor_;
  daemon::ControlSocket socket_;
  Listener listener_;
  RequestRelay relay_;
  daemon::ServiceManager manager_;
  daemon::Watchdog watchdog_;
  daemon::RestartQuery list_jobs_;
  boost::asio::signal_set signals_;
  std::optional<RemoteController> controller_;  ///< from start() on

  std::size_t changing_ = 0;  ///< running actions that change a resource's state
  bool is_handing_over_ = false;
  std::vector<controller::RunAction> postponed_;  ///< in case the restart becomes a stop
};

}  // namespace mainstay::remote

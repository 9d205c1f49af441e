// SPDX-License-Identifier: Apache-2.0
// Whether this host's cluster engine is corosync, and corosync as a service beside ours.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/async_process.h"
#include "core/base/time.h"
#include "core/base/while_alive.h"
#include "core/daemon/options.h"

namespace mainstay::daemon {

/// What `kind` means on a host with this corosync.conf (a path). A file that cannot be read or
/// understood is a cluster's: its host must not run on its own what others run, too.
bool uses_corosync(MembershipKind kind, const std::string& corosync_conf);

/// Below systemd's folder of generated units: mainstay-generator writes it where corosync is used.
inline constexpr const char* kEngineDropIn = "mainstayd.service.d/50-corosync.conf";
/// Corosync is started with mainstayd; and before it is stopped or restarted, mainstayd is.
inline constexpr const char* kEngineDependencies =
    "[Unit]\nWants=corosync.service\nPartOf=corosync.service\n";

/// The shortest time in which the other hosts miss one whose corosync has died and begin to start
/// what ran there: totem's token and consensus timeouts. `cmap` is what corosync-cmapctl prints of
/// them; what it does not say is as corosync 3 has it.
Duration time_until_missed(std::string_view cmap);

/// Keeps corosync running. Who stops it in order has systemd stop mainstayd first: an engine that
/// goes while we are there has died, and nobody else starts it again.
class ClusterEngine {
 public:
  /// `managed`: by systemd, which is asked; else corosync is left alone.
  ClusterEngine(boost::asio::io_context& io, bool managed)
      : managed_(managed), systemctl_(io), retry_(io), cmapctl_(io) {}

  /// Sees to it that systemd knows the dependencies of this start: corosync.conf may be newer than
  /// what it has read.
  void bind(bool corosync);
  /// Has corosync started, again and again until it is found() or let_go().
  void revive();
  /// It speaks with us; asks it for its timeouts.
  void found();
  /// We are leaving: systemd may have begun to stop it.
  void let_go();
  /// Has systemd stop corosync once this daemon has exited.
  void stop();
  /// systemd cannot start it.
  bool is_refused() const { return !problem_.empty(); }

  /// As corosync said when it was last found.
  Duration until_missed() const { return until_missed_; }

 private:
  void query_timeouts();

  bool managed_;
  bool wanted_ = false;
  Duration until_missed_ = time_until_missed({});
  std::string problem_;
  AsyncProcess systemctl_;
  boost::asio::steady_timer retry_;
  AsyncProcess cmapctl_;
  WhileAlive while_alive_;
};

/// Whether systemd's jobs (`systemctl list-jobs --plain --no-legend`) bring mainstayd back at once
/// while its cluster engine stays.
bool comes_back_at_once(std::string_view jobs, std::string_view service = "mainstayd.service");

/// Queries systemd whether it is restarting a service, because a stop sends the same signal.
class RestartQuery {
 public:
  RestartQuery(boost::asio::io_context& io, std::string service)
      : service_(std::move(service)), systemctl_(io) {}

  /// Only while none is running. Without a reply the result is false, so resources are stopped.
  void run(std::function<void(bool is_restart)> done, int attempts = 3);
  bool running() const { return systemctl_.running(); }

 private:
  std::string service_;
  AsyncProcess systemctl_;
};

}  // namespace mainstay::daemon

// SPDX-License-Identifier: Apache-2.0
// Whether this host's cluster engine is corosync, and corosync as a service beside ours.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.h"
#include "core/node/settings.h"
#include "core/os/system.h"

namespace mainstay::node {

/// Resolves `kind` on a host with this corosync.conf (a path). An unreadable or invalid file counts
/// as a cluster's, because a standalone node would start resources that other nodes also run.
bool uses_corosync(Files& files, MembershipKind kind, const std::string& corosync_conf);

/// Relative to systemd's directory of generated units. mainstay-generator writes it if corosync is
/// used.
inline constexpr const char* kEngineDropIn = "mainstayd.service.d/50-corosync.conf";
/// Corosync is started with mainstayd; and before it is stopped or restarted, mainstayd is.
inline constexpr const char* kEngineDependencies =
    "[Unit]\nWants=corosync.service\nPartOf=corosync.service\n";

/// The shortest time after the death of corosync until other nodes may start this node's resources:
/// totem's token and consensus timeouts. `cmap` is their output from corosync-cmapctl. Missing
/// values have the defaults of corosync 3.
Duration time_until_missed(std::string_view cmap);

/// Keeps corosync running. For a graceful stop of corosync, systemd stops mainstayd first. If it
/// exits while mainstayd runs, it has therefore crashed, and nothing else restarts it.
class ClusterEngine {
 public:
  /// Uses systemd if `managed` is true. Otherwise it never starts or stops corosync.
  ClusterEngine(os::System system, bool managed)
      : files_(system.files),
        managed_(managed),
        systemctl_(system.processes.make_runner()),
        retry_(system.loop),
        cmapctl_(system.processes.make_runner()) {}

  /// Reloads systemd if corosync.conf has changed the dependencies since systemd read them.
  void bind(bool corosync);
  /// Has corosync started, again and again until it is found() or let_go().
  void revive();
  /// Corosync is connected. Queries its timeouts.
  void found();
  /// We are leaving: systemd may have begun to stop it.
  void let_go();
  /// Has systemd stop corosync once this daemon has exited.
  void stop();
  /// systemd cannot start it.
  bool is_refused() const { return !problem_.empty(); }

  /// From corosync's timeouts at the last connection.
  Duration until_missed() const { return until_missed_; }

 private:
  void query_timeouts();

  Files& files_;
  bool managed_;
  Duration until_missed_ = time_until_missed({});
  std::string problem_;
  std::unique_ptr<os::ProgramRunner> systemctl_;
  os::Timer retry_;
  std::unique_ptr<os::ProgramRunner> cmapctl_;
};

}  // namespace mainstay::node

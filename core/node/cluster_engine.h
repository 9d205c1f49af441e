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

/// What `kind` means on a host with this corosync.conf (a path). A file that cannot be read or
/// understood is a cluster's: its host must not run on its own what others run, too.
bool uses_corosync(Files& files, MembershipKind kind, const std::string& corosync_conf);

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
  ClusterEngine(os::System system, bool managed)
      : files_(system.files),
        managed_(managed),
        systemctl_(system.processes.make_runner()),
        retry_(system.loop),
        cmapctl_(system.processes.make_runner()) {}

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

  Files& files_;
  bool managed_;
  Duration until_missed_ = time_until_missed({});
  std::string problem_;
  std::unique_ptr<os::ProgramRunner> systemctl_;
  os::Timer retry_;
  std::unique_ptr<os::ProgramRunner> cmapctl_;
};

}  // namespace mainstay::node

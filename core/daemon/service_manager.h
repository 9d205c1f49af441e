// SPDX-License-Identifier: Apache-2.0
// What systemd is told about this service, by the datagrams of sd_notify(3).
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "core/base/unique_fd.h"

namespace mainstay::daemon {

/// sd_notify() waits when the manager does not read, and a systemd that has crashed ("Freezing
/// execution") never reads again: the cluster must go on all the same. Without a manager nothing
/// is told to nobody.
class ServiceManager {
 public:
  /// Reads NOTIFY_SOCKET, WATCHDOG_USEC and WATCHDOG_PID.
  ServiceManager();

  /// "READY=1\nSTATUS=In the cluster". What is not taken at once is told again with what follows.
  void notify(const std::string& assignments);

  /// The systemd that runs this machine: it answers systemctl, too.
  bool is_systemd() const { return is_systemd_; }

  /// How long the manager waits for a sign of life before it ends and restarts the service.
  std::optional<std::chrono::microseconds> timeout() const { return timeout_; }

 private:
  static constexpr std::size_t kMaxUnreported = 4096;

  UniqueFd socket_;
  bool is_systemd_ = false;
  std::optional<std::chrono::microseconds> timeout_;
  std::string unreported_;
};

}  // namespace mainstay::daemon

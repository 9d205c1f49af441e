// SPDX-License-Identifier: Apache-2.0
// Sends the datagrams of sd_notify(3) to the service manager, if there is one.
#pragma once

#include "core/base/unique_fd.h"
#include "core/os/service_manager.h"

namespace mainstay::os {

/// sd_notify() blocks if the manager does not read, and a systemd that has crashed ("Freezing
/// execution") never reads again. The cluster must continue regardless.
class NotifySocket final : public ServiceManager {
 public:
  /// Reads NOTIFY_SOCKET, WATCHDOG_USEC and WATCHDOG_PID.
  NotifySocket();

  /// Assignments that the socket does not accept are sent again with the next ones.
  void notify(const std::string& assignments) override;
  bool is_systemd() const override { return is_systemd_; }
  bool starts_at_boot() const override;
  std::optional<std::chrono::microseconds> timeout() const override { return timeout_; }

 private:
  static constexpr std::size_t kMaxUnreported = 4096;

  UniqueFd socket_;
  bool is_systemd_ = false;
  std::optional<std::chrono::microseconds> timeout_;
  std::string unreported_;
};

}  // namespace mainstay::os

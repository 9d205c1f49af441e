// SPDX-License-Identifier: Apache-2.0
// The manager that has started this service.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace mainstay::os {

class ServiceManager {
 public:
  virtual ~ServiceManager() = default;

  /// Sends assignments of sd_notify(3), such as "READY=1\nSTATUS=In the cluster". Never blocks.
  virtual void notify(const std::string& assignments) = 0;
  /// Whether it is the systemd of this machine, which also answers systemctl.
  virtual bool is_systemd() const = 0;
  /// Whether it starts mainstayd at boot. True if that is unknown.
  virtual bool starts_at_boot() const { return true; }
  /// The manager restarts the service if it receives no "WATCHDOG=1" for this long.
  virtual std::optional<std::chrono::microseconds> timeout() const = 0;
};

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
// A device such as /dev/watchdog. See the kernel's Documentation/watchdog/watchdog-api.rst.
#pragma once

#include "core/base/unique_fd.h"
#include "core/os/watchdog_device.h"

namespace mainstay::os {

class KernelWatchdog final : public WatchdogDevice {
 public:
  Result<Opened> open(const std::string& path, std::chrono::seconds timeout) override;
  bool set_timeout(std::chrono::seconds timeout) override;
  Status feed() override;
  bool disarm() override;
  Error reset_machine() override;

 private:
  UniqueFd device_;
};

}  // namespace mainstay::os

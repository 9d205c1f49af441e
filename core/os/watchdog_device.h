// SPDX-License-Identifier: Apache-2.0
// The kernel's means to reset this machine.
#pragma once

#include <chrono>
#include <string>

#include "core/base/result.h"

namespace mainstay::os {

class WatchdogDevice {
 public:
  struct Opened {
    std::chrono::seconds timeout{0};  ///< as the driver has accepted it
    bool outlives_process = true;     ///< false: the driver disarms it when this process dies
  };

  virtual ~WatchdogDevice() = default;

  /// Arms and feeds the device. After an error it is not armed.
  virtual Result<Opened> open(const std::string& path, std::chrono::seconds timeout) = 0;
  /// Also feeds the device. Returns false if the driver refuses the value.
  virtual bool set_timeout(std::chrono::seconds timeout) = 0;
  virtual Status feed() = 0;
  /// Closes the device. Returns false if it stays armed.
  virtual bool disarm() = 0;
  /// Resets the machine immediately, which requires no open device. Returns only if that fails.
  virtual Error reset_machine() = 0;
};

}  // namespace mainstay::os

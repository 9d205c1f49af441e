// SPDX-License-Identifier: Apache-2.0
// Decides when the watchdog device is fed. Other nodes start this node's resources once its timeout
// has passed.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "core/base/saved_state.h"
#include "core/os/system.h"
#include "core/os/watchdog_device.h"

namespace mainstay::node {

/// The device is fed while quorum is proven, and before there was any. Without open(), no call has
/// any effect on a device.
class Watchdog {
 public:
  static constexpr std::chrono::seconds kFeedInterval{1};

  /// `record` is a file that has, until the next reboot, the time of the last feed with quorum.
  /// `is_in_contact` returns whether the last report of quorum still holds.
  Watchdog(os::System system, os::WatchdogDevice& device, std::string record,
           std::function<bool()> is_in_contact);

  /// From now on, the machine is reset `timeout` after the last feed.
  Status open(const std::string& path, std::chrono::seconds timeout);
  /// As the driver has it. 0 without a device, or if the end of this process disarms it.
  std::chrono::seconds timeout() const {
    return outlives_process_ ? timeout_ : std::chrono::seconds(0);
  }
  void set_quorum(bool quorate);
  /// Disarms the device, because this node runs nothing that another node may start.
  void release();
  /// No other node relies on it for now: it is fed until the next set_quorum(true).
  void suspend();
  /// Whether set_quorum(true) was called on this boot, and not followed by suspend().
  bool is_relied_on() const { return had_quorum_; }
  /// Resets the machine immediately. If that fails, the device is never fed or disarmed again.
  void reset_machine();

 private:
  void feed();
  void keep_earlier_deadline();
  void write_record() const;

  os::System system_;
  os::WatchdogDevice& device_;
  RestartFile record_;
  std::function<bool()> is_in_contact_;
  std::chrono::seconds timeout_{0};
  bool is_open_ = false;
  bool outlives_process_ = true;
  bool is_shortened_ = false;  ///< the driver has less than timeout_
  bool quorate_ = false;
  bool had_quorum_;
  bool starves_ = false;
  os::Timer next_feed_;
};

}  // namespace mainstay::node

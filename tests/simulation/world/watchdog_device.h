// SPDX-License-Identifier: Apache-2.0
// The watchdog device of one machine. It stays armed when the daemon dies.
#pragma once

#include <optional>

#include "core/base/time.h"
#include "core/os/watchdog_device.h"

namespace mainstay::simulation {

class Node;
struct World;

class WatchdogDevice final : public os::WatchdogDevice {
 public:
  WatchdogDevice(World& world, Node& node) : world_(world), node_(node) {}

  Result<Opened> open(const std::string& path, std::chrono::seconds timeout) override;
  bool set_timeout(std::chrono::seconds timeout) override;
  Status feed() override;
  bool disarm() override;
  Error reset_machine() override;

  bool is_armed() const { return deadline_.has_value(); }

 private:
  void restart_countdown();

  World& world_;
  Node& node_;
  std::chrono::seconds timeout_{0};
  std::optional<TimePoint> deadline_;
};

}  // namespace mainstay::simulation

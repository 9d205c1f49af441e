// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/watchdog_device.h"

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

Result<os::WatchdogDevice::Opened> WatchdogDevice::open(const std::string& /*path*/,
                                                        std::chrono::seconds timeout) {
  set_timeout(timeout);
  return Opened{timeout};
}

bool WatchdogDevice::set_timeout(std::chrono::seconds timeout) {
  timeout_ = timeout;
  restart_countdown();
  return true;
}

Status WatchdogDevice::feed() {
  if (node_.controller() != nullptr) {
    const controller::ClusterInfo info = node_.controller()->info();
    if (info.view.quorate && info.connected && info.idle) {
      for (const model::Member& member : info.view.members) {
        node_.know_watchdog.insert(member.id);
      }
    }
  }
  restart_countdown();
  return Done{};
}

bool WatchdogDevice::disarm() {
  deadline_.reset();
  return true;
}

Error WatchdogDevice::reset_machine() {
  world_.oracle.on_fenced(node_);
  node_.daemon->loop().hang();
  world_.loop.after(Duration{0}, [this] { node_.reset(); });
  return fail(Errc::internal, "the simulated reset follows this event");
}

void WatchdogDevice::restart_countdown() {
  const TimePoint deadline = world_.loop.now() + timeout_;
  deadline_ = deadline;
  world_.loop.at(deadline, [this, deadline] {
    if (deadline_ == deadline) {
      world_.trace("{} is reset by its watchdog", node_.name);
      world_.oracle.on_fenced(node_);
      node_.reset();
    }
  });
}

}  // namespace mainstay::simulation

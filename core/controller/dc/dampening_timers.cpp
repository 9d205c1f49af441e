// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/dampening_timers.h"

#include <algorithm>

namespace mainstay::controller {

void DampeningTimers::watch(Context& node) {
  std::erase_if(delays_, [&node](const auto& entry) {
    return !node.attributes().dampened().contains(entry.first);
  });
  std::optional<TimePoint> next;
  for (const auto& [name, held] : node.attributes().dampened()) {
    Delay& timer = delays_[name];
    if (timer.serial != held.serial) {
      timer = {.serial = held.serial, .due = node.now().steady + held.delay};
    }
    if (timer.due && *timer.due <= node.now().steady) {
      timer.due.reset();
      node.send(WriteDampened{name, held.serial});
    } else if (timer.due) {
      next = std::min(next.value_or(*timer.due), *timer.due);
    }
  }
  if (next) {
    node.emit(ArmTimer{dampening, *next});
  }
}

}  // namespace mainstay::controller

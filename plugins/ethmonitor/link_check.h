// SPDX-License-Identifier: Apache-2.0
// Checks whether a network interface works.
#pragma once

#include <chrono>
#include <string>

#include "core/base/result.h"

namespace mainstay::ethmonitor {

using Clock = std::chrono::steady_clock;

struct LinkCheck {
  std::string interface;
  bool link_status_only = false;
  std::chrono::seconds traffic_timeout{};
  long neighbors = 0;  ///< the number of ARP cache entries to try
  long arping_count = 0;
  long arping_timeout = 0;
};

/// True if the interface has a carrier, and it receives a packet or a neighbor answers an ARP
/// request. An error means that the check could not be completed, not that the interface is broken.
Result<bool> link_works(const LinkCheck& check, Clock::time_point deadline);

/// Blocks the calling thread.
void wait_until(Clock::time_point time);

}  // namespace mainstay::ethmonitor

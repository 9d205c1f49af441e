// SPDX-License-Identifier: Apache-2.0
// How far the wall clocks of other members are from this node's clock. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "core/base/time.h"

namespace mainstay::controller {

class PeerClocks {
 public:
  /// Smaller differences are indistinguishable from the delay of a message.
  static constexpr Duration kNoticeable{3'000};

  /// `ahead`: the time in a member's message minus the time of its arrival here.
  void observe(std::uint32_t member, Duration ahead) {
    Samples& samples = samples_.try_emplace(member, Samples{ahead, ahead}).first->second;
    samples = {.previous = samples.last, .last = ahead};
  }

  /// How far the member's clock is ahead; zero if the difference is unknown or not noticeable.
  Duration offset(std::uint32_t member) const {
    const auto found = samples_.find(member);
    if (found == samples_.end()) {
      return Duration{0};
    }
    // A delay only lowers a sample, so the higher one is the better estimate.
    const Duration ahead = std::max(found->second.previous, found->second.last);
    return std::chrono::abs(ahead) < kNoticeable ? Duration{0} : ahead;
  }

 private:
  struct Samples {
    Duration previous;
    Duration last;
  };
  std::map<std::uint32_t, Samples> samples_;
};

}  // namespace mainstay::controller

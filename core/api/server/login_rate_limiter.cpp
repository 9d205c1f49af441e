// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/login_rate_limiter.h"

#include <algorithm>

namespace mainstay::api {

Duration LoginRateLimiter::delay(const std::string& address, TimePoint now) const {
  const auto found = entries_.find(address);
  if (found == entries_.end() || found->second.failures < kFree) {
    return Duration::zero();
  }
  const int doublings = std::min(found->second.failures - kFree, 16);
  const Duration pause = std::min(kFirst * (1 << doublings), kMaxDelay);
  return std::max(found->second.last + pause - now, Duration::zero());
}

bool LoginRateLimiter::has_recent_failures(TimePoint now) const {
  constexpr int kMaxCounted = 12;
  return std::ranges::any_of(entries_, [&](const auto& each) {
    return now < each.second.last + kMaxDelay * std::min(each.second.failures, kMaxCounted);
  });
}

void LoginRateLimiter::tried(const std::string& address, TimePoint now) {
  if (entries_.size() >= kMaxAddresses && !entries_.contains(address)) {
    entries_.erase(std::min_element(entries_.begin(), entries_.end(), [](auto& a, auto& b) {
      return a.second.last < b.second.last;
    }));
  }
  Entry& entry = entries_[address];
  ++entry.failures;
  entry.last = now;
}

}  // namespace mainstay::api

// SPDX-License-Identifier: Apache-2.0
// How soon an address may try to log in again after it has failed.
#pragma once

#include <map>
#include <string>

#include "core/base/time.h"

namespace mainstay::api {

/// Counts addresses, not users. Otherwise, failed logins in an operator's name would lock that
/// operator out.
class LoginRateLimiter {
 public:
  static constexpr int kFree = 5;  ///< failures without a delay
  static constexpr Duration kFirst = std::chrono::seconds(1);
  static constexpr Duration kMaxDelay = std::chrono::minutes(5);
  static constexpr std::size_t kMaxAddresses = 1024;  ///< then the one that is quiet longest goes

  /// How long it is to wait; zero: it may try.
  Duration delay(const std::string& address, TimePoint now) const;
  /// Counts as failed until succeeded(), so that concurrent attempts cannot evade the limit.
  void tried(const std::string& address, TimePoint now);
  void succeeded(const std::string& address) { entries_.erase(address); }
  /// Whether failures are recent enough that the process must keep running. Each failure counts for
  /// kLongest, up to an hour, so waiting for an exit gives no more attempts than the delay does.
  bool has_recent_failures(TimePoint now) const;

 private:
  struct Entry {
    int failures = 0;
    TimePoint last;
  };
  std::map<std::string, Entry> entries_;
};

}  // namespace mainstay::api

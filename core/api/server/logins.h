// SPDX-License-Identifier: Apache-2.0
// The current logins and their expiry.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "core/base/time.h"

namespace mainstay::api {

class SessionLink;

/// Keys are digests of the cookies, so that neither the duration of a search nor this process's
/// memory reveals a cookie.
class Logins {
 public:
  static constexpr Duration kIdle = std::chrono::hours(1);
  static constexpr Duration kMaxAge = std::chrono::hours(12);
  /// Each may keep a connection to mainstayd, which has 64 for all; then the one that was not used
  /// for longest ends.
  static constexpr std::size_t kMaxCount = 24;

  struct Entry {
    std::string user;
    std::shared_ptr<SessionLink> session;
    TimePoint began;
    TimePoint used;
  };

  bool empty() const { return entries_.empty(); }
  void add(const std::string& key, std::string user, std::shared_ptr<SessionLink> session,
           TimePoint now);
  /// Null if the login is unknown or has expired. A login that is found counts as used.
  Entry* find(const std::string& key, TimePoint now);
  void remove(const std::string& key) { entries_.erase(key); }
  void remove_session(const SessionLink* session);
  /// Forgets those that have lasted too long, or were not used.
  void expire(TimePoint now);
  template <class Use>
  void for_each(Use use) {
    for (auto& [key, entry] : entries_) {
      use(entry);
    }
  }

 private:
  std::map<std::string, Entry> entries_;
};

}  // namespace mainstay::api

// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/logins.h"

#include <algorithm>

namespace mainstay::api {

void Logins::add(const std::string& key, std::string user, std::shared_ptr<SessionLink> session,
                 TimePoint now) {
  if (entries_.size() >= kMaxCount) {
    entries_.erase(std::min_element(entries_.begin(), entries_.end(), [](auto& a, auto& b) {
      return a.second.used < b.second.used;
    }));
  }
  entries_[key] = {std::move(user), std::move(session), now, now};
}

Logins::Entry* Logins::find(const std::string& key, TimePoint now) {
  expire(now);
  const auto found = entries_.find(key);
  if (found == entries_.end()) {
    return nullptr;
  }
  found->second.used = now;
  return &found->second;
}

void Logins::remove_session(const SessionLink* session) {
  std::erase_if(entries_, [&](const auto& entry) { return entry.second.session.get() == session; });
}

void Logins::expire(TimePoint now) {
  std::erase_if(entries_, [&](const auto& entry) {
    return now - entry.second.used > kIdle || now - entry.second.began > kMaxAge;
  });
}

}  // namespace mainstay::api

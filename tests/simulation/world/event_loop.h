// SPDX-License-Identifier: Apache-2.0
// Simulated time: callbacks run in the order of their due times, and of their submission.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "core/base/time.h"

namespace mainstay::simulation {

class EventLoop {
 public:
  using Callback = std::function<void()>;

  TimePoint now() const { return now_; }
  std::uint64_t callbacks_run() const { return callbacks_run_; }

  void at(TimePoint due, Callback callback) {
    queue_.emplace(std::max(due, now_), std::move(callback));
  }
  void after(Duration delay, Callback callback) { at(now_ + delay, std::move(callback)); }

  /// Runs the next callback. If none is due by `limit`, advances to `limit` and returns false.
  bool run_one(TimePoint limit) {
    if (queue_.empty() || queue_.begin()->first > limit) {
      now_ = limit;
      return false;
    }
    const auto next = queue_.extract(queue_.begin());
    now_ = next.key();
    ++callbacks_run_;
    next.mapped()();
    return true;
  }

 private:
  TimePoint now_;
  std::uint64_t callbacks_run_ = 0;
  std::multimap<TimePoint, Callback> queue_;
};

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// The event loop: clocks, timers and deferred calls.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/timer/timer_wheel.h"

namespace mainstay::os {

/// Destroying it ends the calls.
class DirectoryWatch {
 public:
  virtual ~DirectoryWatch() = default;
  /// Ignores a directory that does not exist or is watched already.
  virtual void add(const std::string& directory) = 0;
};

/// Threading: the loop's thread only. No callback runs inside the call that has registered it.
class Loop {
 public:
  using Callback = std::function<void()>;

  virtual ~Loop() = default;

  /// The monotonic clock, rounded down to milliseconds.
  virtual TimePoint steady() const = 0;
  virtual Now now() const = 0;

  /// Posted callbacks run in the order of the calls.
  virtual void post(Callback callback) = 0;
  /// Timers run in the order of their due times, and never early.
  virtual timer::TimerId arm(TimePoint due, Callback callback) = 0;
  /// Returns false if the callback has begun or was cancelled before.
  virtual bool cancel(timer::TimerId id) = 0;

  /// Calls `work` in another thread, and then `done` in the loop. `work` must share no data with
  /// the loop.
  virtual void run_in_thread(Callback work, Callback done) = 0;
  /// Calls `on_change` after a file in a watched directory was created, changed or removed.
  virtual Result<std::unique_ptr<DirectoryWatch>> watch_directories(Callback on_change) = 0;
};

/// At most one pending callback. Destroying the timer cancels it.
class Timer {
 public:
  explicit Timer(Loop& loop) : loop_(loop) {}
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;
  ~Timer() { cancel(); }

  /// Both replace the pending callback. The callback may destroy the timer.
  void at(TimePoint due, Loop::Callback callback) {
    const timer::TimerId previous = std::exchange(id_, loop_.arm(due, std::move(callback)));
    loop_.cancel(previous);
    due_ = due;
  }
  void after(Duration delay, Loop::Callback callback) {
    at(loop_.steady() + delay, std::move(callback));
  }
  void cancel() { loop_.cancel(std::exchange(id_, {})); }
  /// Of the last callback, even if that has run.
  TimePoint due() const { return due_; }

 private:
  Loop& loop_;
  timer::TimerId id_;
  TimePoint due_;
};

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
// The event loop on Asio. All timers share a timer wheel and one Asio timer.
#pragma once

#include <cstddef>
#include <memory>

#include "core/os/loop.h"

namespace boost::asio {
class io_context;
}

namespace mainstay::os {

/// CLOCK_MONOTONIC, rounded down to milliseconds.
TimePoint steady_now();

/// The io_context outlives it. Destroying it drops all timers and waits for all threads.
class AsioLoop final : public Loop {
 public:
  explicit AsioLoop(boost::asio::io_context& reactor);
  ~AsioLoop() override;
  AsioLoop(const AsioLoop&) = delete;
  AsioLoop& operator=(const AsioLoop&) = delete;

  TimePoint steady() const override { return steady_now(); }
  Now now() const override;
  void post(Callback callback) override;
  timer::TimerId arm(TimePoint due, Callback callback) override;
  bool cancel(timer::TimerId id) override;
  void run_in_thread(Callback work, Callback done) override;
  Result<std::unique_ptr<DirectoryWatch>> watch_directories(Callback on_change) override;

  /// The io_context then runs only until its input and output are complete. Not from a callback.
  void cancel_timers();
  /// The number of armed timers.
  std::size_t size() const;

 private:
  struct State;
  boost::asio::io_context& reactor_;
  std::shared_ptr<State> state_;
};

}  // namespace mainstay::os

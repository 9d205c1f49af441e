// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/asio_loop.h"

#include <malloc.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <list>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/os/linux/inotify_watch.h"

namespace mainstay::os {

TimePoint steady_now() {
  return TimePoint(
      std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch()));
}

Now AsioLoop::now() const {
  using std::chrono::floor;
  using std::chrono::seconds;
  // Looking up the zone costs a system call, and the daemon reads the clocks for every event.
  thread_local LocalTime last;
  const WallTime now = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
  if (floor<seconds>(now) != floor<seconds>(last.utc)) {
    last = in_local_zone(now);
  }
  return {steady_now(), now, last.offset};
}

struct AsioLoop::State : std::enable_shared_from_this<State> {
  struct Firing {
    timer::TimerId id;
    Callback callback;
  };

  /// The timers that the callbacks of one round arm share one system call after it.
  static constexpr TimePoint kFiring = TimePoint::min();

  explicit State(boost::asio::io_context& reactor) : wheel(steady_now()), clock(reactor) {}

  void wake_at(TimePoint time) {
    if (wake && *wake <= time) {
      return;
    }
    wake = time;
    // Asio counts in nanoseconds: TimePoint::max() would overflow.
    const TimePoint reachable = std::min(time, steady_now() + std::chrono::hours(24));
    clock.expires_at(std::chrono::steady_clock::time_point(reachable.time_since_epoch()));
    clock.async_wait([weak = weak_from_this()](const boost::system::error_code& failure) {
      const auto self = weak.lock();
      if (self && !failure) {
        self->fire();
      }
    });
  }

  /// On an idle node, waking up for a canceled timer costs far more than this system call.
  void postpone_wake() {
    const auto next = wheel.next_due();
    if (!next) {  // The io_context must be able to run out of work.
      wake.reset();
      clock.cancel();
    } else if (wake && *wake != kFiring && *wake < *next) {
      wake.reset();
      wake_at(*next);
    }
  }

  void fire() {
    wake = kFiring;
    due.clear();
    wheel.advance_to(steady_now(), due);
    firing.clear();
    for (const timer::TimerId& id : due) {
      firing.push_back({id, std::exchange(callbacks[id.index], nullptr)});
    }
    // By index: a callback may cancel another one of this round.
    for (std::size_t i = 0; i < firing.size() && !closed; ++i) {
      if (const Callback callback = std::exchange(firing[i].callback, nullptr)) {
        callback();
      }
    }
    firing.clear();
    wake.reset();
    if (const auto next = closed ? std::nullopt : wheel.next_due()) {
      wake_at(*next);
    }
  }

  timer::TimerWheel wheel;
  boost::asio::steady_timer clock;
  std::optional<TimePoint> wake;    // when the Asio timer will call, if it is armed
  std::vector<Callback> callbacks;  // by TimerId::index
  std::vector<timer::TimerId> due;
  std::vector<Firing> firing;
  std::list<std::thread> threads;
  bool closed = false;
};

AsioLoop::AsioLoop(boost::asio::io_context& reactor)
    : reactor_(reactor), state_(std::make_shared<State>(reactor)) {}

AsioLoop::~AsioLoop() {
  state_->closed = true;
  for (std::thread& thread : state_->threads) {
    thread.join();
  }
}

void AsioLoop::post(Callback callback) {
  boost::asio::post(reactor_, std::move(callback));
}

timer::TimerId AsioLoop::arm(TimePoint due, Callback callback) {
  const timer::TimerId id = state_->wheel.add(due);
  if (state_->callbacks.size() <= id.index) {
    state_->callbacks.resize(id.index + 1);
  }
  state_->callbacks[id.index] = std::move(callback);
  state_->wake_at(due);
  return id;
}

bool AsioLoop::cancel(timer::TimerId id) {
  if (state_->wheel.cancel(id)) {
    state_->callbacks[id.index] = nullptr;
    state_->postpone_wake();
    return true;
  }
  const auto found = std::find_if(state_->firing.begin(), state_->firing.end(),
                                  [&](const State::Firing& item) { return item.id == id; });
  if (found == state_->firing.end() || !found->callback) {
    return false;
  }
  found->callback = nullptr;
  return true;
}

void AsioLoop::cancel_timers() {
  state_->wheel.cancel_all();
  std::ranges::fill(state_->callbacks, nullptr);
  state_->postpone_wake();
}

void AsioLoop::run_in_thread(Callback work, Callback done) {
  const auto thread = state_->threads.emplace(state_->threads.end());
  const Callback finish = [weak = std::weak_ptr(state_), thread, done] {
    if (const auto state = weak.lock()) {
      thread->join();
      state->threads.erase(thread);
      done();
    }
  };
  ::mallopt(M_ARENA_MAX, 1);  // give_back_memory() cannot shrink a second arena.
  sigset_t all;
  sigset_t previous;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &previous);  // Signals are for the event loop.
  try {
    *thread = std::thread([this, work, finish] {
      work();
      post(finish);
    });
  } catch (const std::system_error&) {  // Recovery must not depend on a free thread.
    state_->threads.erase(thread);
    work();
    post(std::move(done));
  }
  ::pthread_sigmask(SIG_SETMASK, &previous, nullptr);
}

Result<std::unique_ptr<DirectoryWatch>> AsioLoop::watch_directories(Callback on_change) {
  return watch_with_inotify(reactor_, std::move(on_change));
}

std::size_t AsioLoop::size() const {
  return state_->wheel.size();
}

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/worker.h"

#include <malloc.h>

#include <csignal>
#include <system_error>
#include <utility>

#include <boost/asio/post.hpp>

namespace mainstay::daemon {

Worker::~Worker() {
  if (thread_.joinable()) {
    thread_.join();
  }
}

void Worker::run(std::function<void()> work, std::function<void()> done) {
  waiting_ = Job{std::move(work), std::move(done)};
  start_next();
}

bool Worker::is_stuck() const {
  return running_since_ &&
         std::chrono::steady_clock::now() - *running_since_ > std::chrono::minutes(5);
}

void Worker::start_next() {
  if (running_since_ || !waiting_) {
    return;
  }
  Job job = *std::exchange(waiting_, std::nullopt);
  running_since_ = std::chrono::steady_clock::now();
  const std::function<void()> finish = while_alive_([this, done = std::move(job.done)] {
    if (thread_.joinable()) {
      thread_.join();
    }
    running_since_.reset();
    done();
    start_next();
  });
  const auto task = [&io = io_, work = std::move(job.work), finish] {
    work();
    boost::asio::post(io, finish);
  };
  ::mallopt(M_ARENA_MAX, 1);  // give_back_memory() cannot shrink a second arena.
  sigset_t all;
  sigset_t previous;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &previous);  // Signals are for the event loop.
  try {
    thread_ = std::thread(task);
  } catch (const std::system_error&) {
    task();  // Recovery must not depend on a free thread.
  }
  ::pthread_sigmask(SIG_SETMASK, &previous, nullptr);
}

}  // namespace mainstay::daemon

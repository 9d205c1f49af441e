// SPDX-License-Identifier: Apache-2.0
#include "core/os/worker.h"

#include <utility>

namespace mainstay::os {

void Worker::run(Loop::Callback work, Loop::Callback done) {
  waiting_ = Job{std::move(work), std::move(done)};
  start_next();
}

bool Worker::is_stuck() const {
  return running_since_ && loop_.steady() - *running_since_ > std::chrono::minutes(5);
}

void Worker::start_next() {
  if (running_since_ || !waiting_) {
    return;
  }
  Job job = *std::exchange(waiting_, std::nullopt);
  running_since_ = loop_.steady();
  loop_.run_in_thread(std::move(job.work), while_alive_([this, done = std::move(job.done)] {
                        running_since_.reset();
                        done();
                        start_next();
                      }));
}

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/process_loop.h"

#include <utility>

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

struct SimulatedWatch final : os::DirectoryWatch {
  void add(const std::string& /*directory*/) override {}

  std::shared_ptr<os::Loop::Callback> on_change;
};

}  // namespace

TimePoint ProcessLoop::steady() const {
  return world_.loop.now();
}

Now ProcessLoop::now() const {
  return node_.clock();
}

void ProcessLoop::run(Callback callback) {
  if (hangs_) {
    backlog_.push_back(std::move(callback));
  } else {
    world_.running_node = &node_;
    callback();
  }
}

void ProcessLoop::resume() {
  hangs_ = false;
  // Nothing that is due later may overtake these. One of them may end the process.
  auto run_one = while_alive_([this](Callback callback) { run(std::move(callback)); });
  for (Callback& callback : std::exchange(backlog_, {})) {
    run_one(std::move(callback));
  }
}

void ProcessLoop::after(Duration delay, Callback callback) {
  world_.loop.after(delay, while_alive_([this, callback = std::move(callback)]() mutable {
                      run(std::move(callback));
                    }));
}

timer::TimerId ProcessLoop::arm(TimePoint due, Callback callback) {
  timers_[++last_timer_] = std::move(callback);
  after(due - steady(), [this, index = last_timer_] {
    if (const auto timer = timers_.extract(index)) {
      timer.mapped()();
    }
  });
  return {.index = last_timer_};
}

void ProcessLoop::run_in_thread(Callback work, Callback done) {
  const Duration usual = world_.random.milliseconds(0, world_.scenario.number("plan-time", 0));
  after(usual + Duration{node_.value_of(Fault::scheduler_slow, "").value_or(0)},
        [work = std::move(work), done = std::move(done)] {
          work();
          done();
        });
}

Result<std::unique_ptr<os::DirectoryWatch>> ProcessLoop::watch_directories(Callback on_change) {
  auto watch = std::make_unique<SimulatedWatch>();
  on_agents_changed_ = watch->on_change = std::make_shared<Callback>(std::move(on_change));
  return std::unique_ptr<os::DirectoryWatch>(std::move(watch));
}

void ProcessLoop::on_agents_changed() {
  post([this] {
    if (const auto on_change = on_agents_changed_.lock()) {
      (*on_change)();
    }
  });
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// The event loop of one simulated process.
#pragma once

#include <cstdint>
#include <memory>
#include <unordered_map>
#include <vector>

#include "core/base/while_alive.h"
#include "core/os/loop.h"

namespace mainstay::simulation {

class Node;
struct World;

/// No callback runs after its destruction.
class ProcessLoop final : public os::Loop {
 public:
  ProcessLoop(World& world, Node& node) : world_(world), node_(node) {}

  /// Until resume(), callbacks that are due wait.
  void hang() {
    hung_since_ = hangs_ ? hung_since_ : steady();
    hangs_ = true;
  }
  void resume();
  bool hangs() const { return hangs_; }
  TimePoint hung_since() const { return hung_since_; }
  /// Notifies the watch of the agents' directories.
  void on_agents_changed();
  void after(Duration delay, Callback callback);

  TimePoint steady() const override;
  Now now() const override;
  void post(Callback callback) override { after(Duration{0}, std::move(callback)); }
  timer::TimerId arm(TimePoint due, Callback callback) override;
  bool cancel(timer::TimerId id) override { return timers_.erase(id.index) > 0; }
  void run_in_thread(Callback work, Callback done) override;
  Result<std::unique_ptr<os::DirectoryWatch>> watch_directories(Callback on_change) override;

 private:
  void run(Callback callback);

  World& world_;
  Node& node_;
  bool hangs_ = false;
  TimePoint hung_since_;
  std::vector<Callback> backlog_;
  std::unordered_map<std::uint32_t, Callback> timers_;
  std::uint32_t last_timer_ = 0;
  std::weak_ptr<Callback> on_agents_changed_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
// What all simulated helper processes share: a socket to their daemon, and an end.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "core/base/while_alive.h"
#include "core/os/processes.h"

namespace mainstay::simulation {

class Node;
class ProcessLoop;
struct World;

/// A helper keeps running while its daemon hangs. A derived class must call on_death() in its
/// destructor if it is still running.
class Helper : public os::Helper {
 public:
  struct Place {
    World& world;
    Node& node;
    ProcessLoop& daemon;
  };

  Helper(Place place, Listener listener);

  bool is_running() const { return is_running_; }
  /// The process ends with SIGSEGV.
  void crash();
  /// The process does nothing more until it is killed.
  void hang() { hangs_ = true; }

  std::size_t send(std::string_view bytes) final;
  void when_writable(std::function<void()> /*callback*/) final {}
  void kill() final;
  int pid() const final { return pid_; }

 protected:
  virtual void receive(const std::string& bytes) = 0;
  virtual void on_death() = 0;

  /// Runs the callback in this process.
  void after(Duration delay, std::function<void()> callback);
  void write(std::string bytes);
  void end(const ProcessResult& result);

  World& world() const { return place_.world; }
  Node& node() const { return place_.node; }

 private:
  Place place_;
  std::shared_ptr<const Listener> listener_;
  int pid_;
  bool is_running_ = true;
  bool hangs_ = false;
  WhileAlive while_alive_;
};

}  // namespace mainstay::simulation

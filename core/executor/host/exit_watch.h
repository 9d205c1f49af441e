// SPDX-License-Identifier: Apache-2.0
// Reports the first exit among some processes.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

#include "core/executor/host/process_table.h"
#include "core/executor/host/watch_loop.h"

namespace mainstay::executor::host {

/// Lifetime: `loop` outlives it. After its destruction the callback does not run.
class ExitWatch {
 public:
  static constexpr std::size_t kMaxProcesses = 8;

  using Pause = std::function<std::chrono::seconds()>;

  /// At the first exit, calls `pause`, and after that time `exited`, each once and from any thread.
  /// A process that no longer exists counts as an exit. Only the first kMaxProcesses are watched.
  ExitWatch(WatchLoop& loop, const std::vector<ProcessId>& processes, Pause pause,
            std::function<void()> exited);
  ~ExitWatch();
  ExitWatch(const ExitWatch&) = delete;
  ExitWatch& operator=(const ExitWatch&) = delete;

  /// False if there is no process, or if the agent host has no descriptors to spare.
  bool is_active() const { return registration_ != nullptr; }

 private:
  void add(UniqueFd descriptor);
  void begin_pause();
  void on_ready();

  WatchLoop& loop_;
  Pause pause_;
  std::optional<std::chrono::steady_clock::time_point> due_;  ///< set at the first exit
  std::function<void()> exited_;
  UniqueFd epoll_;  ///< holds all descriptors, each for one event
  std::vector<UniqueFd> descriptors_;
  bool has_reported_ = false;
  void* registration_ = nullptr;
};

}  // namespace mainstay::executor::host

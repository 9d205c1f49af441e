// SPDX-License-Identifier: Apache-2.0
// One node, without I/O. mainstayd, mainstay-remoted and the simulation all run this class.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/base/while_alive.h"
#include "core/executor/agent_executor.h"
#include "core/node/holds.h"
#include "core/node/restart_query.h"
#include "core/node/restart_record_file.h"
#include "core/node/role.h"
#include "core/node/self_check.h"
#include "core/node/settings.h"
#include "core/node/timer_table.h"
#include "core/node/unit_guard.h"
#include "core/node/watchdog.h"
#include "core/os/service_manager.h"

namespace mainstay::node {

/// Everything outside the process. The objects outlive the node.
struct Host {
  os::System system;
  os::WatchdogDevice& watchdog;
  os::ServiceManager& manager;
  Clients& clients;
  /// Called once from the loop. The caller must then destroy the node and its role.
  std::function<void(int status)> exit;
  /// If set, it receives each effect before that is performed.
  std::function<void(const controller::Effect&)> observe = {};
  /// For tests. If set, the invariants are checked after every event, and it receives each
  /// violation. Otherwise they are checked every few seconds, and SelfCheck reports them.
  std::function<void(const std::string& violation)> on_violation = {};
};

/// The names under which a daemon is known on its machine.
struct Service {
  const char* unit;
  const char* restart_file;  ///< in the run directory
};

/// Passes events to its role and performs the effects. It runs the actions, feeds the watchdog,
/// detects its own stalls, and decides between a stop and a hand-over.
class Node {
 public:
  Node(Host host, const Settings& settings, Service service);

  /// The role must outlive all calls from the loop. Errors: the watchdog cannot be opened, or the
  /// role cannot start.
  Status start(Role& role);
  void handle(const controller::Event& event);
  /// For SIGTERM. If the service manager restarts the daemon and the cluster waits for that, the
  /// resources keep running. Otherwise they are stopped or moved first.
  void terminate();
  /// Ends the daemon without stopping any resource.
  void exit(int status);

  const Host& host() const { return host_; }
  const Settings& settings() const { return settings_; }
  const executor::Executor& executor() const { return executor_; }
  const SelfCheck& self_check() const { return self_check_; }
  const UnitGuard& unit_guard() const { return unit_guard_; }
  Holds& holds() { return holds_; }
  Watchdog& watchdog() { return watchdog_; }
  RestartRecordFile& restart_file() { return restart_file_; }

 private:
  /// During a hand-over no action begins, and the running ones complete.
  enum class Phase : std::uint8_t { running, handing_over, shutting_down };
  struct Performer;

  void dispatch(const controller::Event& event);
  void run(controller::RunAction&& action);
  Invariants check();
  void beat();
  void stop_or_hand_over();
  void hand_over_unless_downgraded();
  void leave(bool has_successor);
  void shut_down();
  void hand_over();
  void await_disk();
  void exit_after_results();

  Host host_;
  Settings settings_;
  RestartState state_;
  Role* role_ = nullptr;
  executor::AgentExecutor executor_;
  Holds holds_;
  Watchdog watchdog_;
  RestartRecordFile restart_file_;
  RestartQuery restart_query_;
  UnitGuard unit_guard_{host_.system, settings_};
  SelfCheck self_check_;
  TimerTable timers_;
  os::Timer next_beat_;
  os::Timer next_disk_check_;
  os::Timer next_result_check_;
  Phase phase_ = Phase::running;
  bool is_exiting_ = false;
  std::size_t changing_ = 0;  ///< the running actions that change a resource's state
  TimePoint last_change_;     ///< when the last of them ended

  WhileAlive while_alive_;
};

}  // namespace mainstay::node

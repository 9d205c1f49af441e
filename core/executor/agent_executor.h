// SPDX-License-Identifier: Apache-2.0
// Runs actions in agent hosts: one process per plugin, one for all scripts.
#pragma once

#include <memory>
#include <string>

#include "core/base/invariants.h"
#include "core/executor/catalog.h"
#include "core/executor/executor.h"
#include "core/executor/scripts.h"
#include "core/os/system.h"

namespace mainstay::executor {

struct AgentExecutorOptions {
  std::string host_program;      ///< path of mainstay-agent-host
  std::string plugin_directory;  ///< where its --catalog looks
  ScriptPlaces scripts = {};
  std::string state_directory = "/run/resource-agents";
  std::size_t parallel = 64;  ///< actions at once in one host
  std::string cgroup = {};    ///< where hosts get cgroups of their own; empty: they get none
  std::string started_directory = {};    ///< see StartedResources
  std::string processes_directory = {};  ///< see ScriptServices; empty: scripts are only polled
  std::string actions_directory = {};    ///< see ExclusiveRunner
};

/// Reads the catalog of plugins at once, in a process of its own; what is submitted before waits
/// for it. Hosts are started when they are needed. A host that dies is started again: the action
/// that killed it fails with a reason that names plugin and fault, those of other resources are
/// retried. An action past its timeout is such a killer: its host is ended (a script: its process
/// group). What was started runs as that until it is started again (see started.h). Lifetime:
/// Destroying it ends hosts and running actions; no completion comes
/// afterwards.
class AgentExecutor final : public Executor {
 public:
  AgentExecutor(os::System system, AgentExecutorOptions options);
  ~AgentExecutor() override;
  AgentExecutor(const AgentExecutor&) = delete;
  AgentExecutor& operator=(const AgentExecutor&) = delete;

  void run(model::ActionRequest request, Completion done) override;
  bool cancel(std::uint64_t call_id) override;
  void abandon() override;
  void on_change(ChangeListener listener) override;
  void on_attribute(AttributeListener listener) override;
  void on_agents(AgentsListener listener) override;
  void unwatch(const std::string& resource) override;
  std::vector<std::string> started() const override;
  std::vector<std::string> notices() const override;

  /// Queues a turn for an action that another process runs. `granted` is called from the loop when
  /// the earlier actions of the resource have ended. The later ones wait for end_turn().
  void take_turn(std::uint64_t id, const std::string& resource, std::function<void()> granted);
  /// Ignores an unknown ID.
  void end_turn(std::uint64_t id);

  void check(Invariants& invariants) const;

  /// Empty until it has been read.
  const Catalog& catalog() const;
  /// The process of a plugin's host ("" for the scripts'), 0 if it does not run. For tests and
  /// measurements.
  int host_pid(const std::string& plugin_file) const;

 private:
  class Engine;
  std::unique_ptr<Engine> engine_;
};

}  // namespace mainstay::executor

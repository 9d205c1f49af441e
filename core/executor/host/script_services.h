// SPDX-License-Identifier: Apache-2.0
// Event-driven monitoring of unmodified scripts: tracks the processes that a script starts, reports
// their exit as a hint, and terminates their leftovers after a failure (see service_record.h).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "core/executor/host/service_record.h"
#include "core/executor/host/watches.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {

/// Threading: any thread, but run() is never called concurrently for one resource.
class ScriptServices {
 public:
  struct Places {
    std::string records = {};  ///< a directory that a reboot clears; empty: nothing is tracked
    std::string cgroup = {};   ///< the parent of the resources' cgroups; empty: they get none
  };
  /// Runs the script, after applying the adjustment to its process request.
  using Script = std::function<ocf::ShellOutcome(const ocf::Adjustment&)>;
  struct Outcome {
    ocf::ShellOutcome script;
    bool is_watched = false;
  };

  ScriptServices(Places places, Watches::Tell changed);
  ~ScriptServices();
  ScriptServices(const ScriptServices&) = delete;
  ScriptServices& operator=(const ScriptServices&) = delete;

  /// Runs `script`, which performs `call`. `agent` may be null. A stop or start fails if leftovers
  /// survive SIGKILL.
  Outcome run(const agent::AgentCall& call, const agent::AgentInfo* agent, const Script& script);
  void unwatch(const std::string& resource);

 private:
  struct Service;

  std::shared_ptr<Service> service_of(const std::string& resource);
  ocf::ShellOutcome start(Service& service, const agent::AgentCall& call,
                          const Script& script) const;
  ocf::ShellOutcome run_below_subreaper(Service& service, const Script& script) const;
  Outcome monitor(Service& service, const agent::AgentCall& call, const Script& script);
  bool watch(Service& service);
  std::string cgroup_for(const std::string& resource) const;
  void save(const Service& service) const;

  Places places_;
  Watches::Tell changed_;
  WatchLoop loop_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<Service>> services_;
};

}  // namespace mainstay::executor::host

// SPDX-License-Identifier: Apache-2.0
// Runs the action of a run frame with a plugin or a script.
#pragma once

#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/agent/agent_info.h"
#include "core/executor/host/installed_script.h"
#include "core/executor/host/plugin_library.h"
#include "core/executor/host/script_services.h"
#include "core/executor/host/watches.h"
#include "core/executor/host_protocol.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {

/// Connects one running action to the daemon. Any thread may call its functions.
struct ActionLink {
  /// Takes the process group of the action, and 0 when it is over.
  std::function<void(int)> on_group;
  std::function<void(model::AgentReport::Kind, std::vector<std::string>)> report;
  std::function<bool()> is_cancelled;
};

/// Threading: run() is called from many threads, but never concurrently for one resource.
class ActionRunner {
 public:
  virtual ~ActionRunner() = default;
  virtual executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) = 0;
  virtual void unwatch(const std::string& resource) = 0;
};

/// One agent object per resource, from its first action until it is stopped.
class NativeRunner final : public ActionRunner {
 public:
  /// `changed` receives a resource for which a watch has reported a change. `attributes` receives
  /// the node attributes that actions set. Both are called from any thread.
  /// `script` must outlive this.
  NativeRunner(PluginLibrary library, const std::string& file, InstalledScript& script,
               std::string state_directory, Watches::Tell changed, agent::AttributeSink attributes);
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override;

 private:
  std::shared_ptr<agent::PluginInstance> instance(const std::string& key);
  void forget(const std::string& key);

  PluginLibrary library_;
  std::string file_;
  std::string ocf_program_;
  InstalledScript& script_;
  model::ParameterKinds kinds_;
  std::string state_directory_;
  agent::AttributeSink attributes_;
  std::mutex mutex_;
  std::unordered_map<std::string, std::shared_ptr<agent::PluginInstance>> instances_;
  Watches watches_;  // ends before the library does
};

class ShellRunner final : public ActionRunner {
 public:
  /// `adjust` applies to every OCF and init script.
  ShellRunner(ocf::Installation installation, std::string state_directory, ScriptServices& services,
              ocf::Adjustment adjust);
  executor::EndedFrame run(executor::RunFrame&& frame, const ActionLink& link) override;
  void unwatch(const std::string& resource) override { services_.unwatch(resource); }

 private:
  using Description = std::shared_ptr<const agent::AgentInfo>;

  /// The metadata of the script at `path`, from `read`, cached until the script changes. Null if
  /// the script does not print it in time.
  Description description_of(const std::string& path,
                             const std::function<Result<agent::AgentInfo>()>& read);
  ocf::ShellOutcome fence(const agent::AgentCall& call, const std::function<void(int)>& on_group,
                          const agent::LogSink& log);

  struct Known {
    std::filesystem::file_time_type changed;
    std::shared_future<Description> description;
  };

  ocf::Installation installation_;
  std::string state_directory_;
  ScriptServices& services_;
  ocf::Adjustment adjust_;
  std::mutex mutex_;
  std::map<std::string, Known> known_;  ///< by the script's path
};

}  // namespace mainstay::executor::host

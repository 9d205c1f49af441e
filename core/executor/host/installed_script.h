// SPDX-License-Identifier: Apache-2.0
// Makes a plugin follow the script of the same name, also when a package replaces that script.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "core/agent/agent_call.h"
#include "core/executor/host/script_code.h"
#include "core/executor/host/script_rules.h"

namespace mainstay::executor::host {

/// Threading: any thread.
class InstalledScript {
 public:
  /// Receives untested_script_notice() and the traits whenever they change.
  using NoticeListener = std::function<void(const std::string& notice, const std::string& traits)>;

  struct Admission {
    std::optional<agent::ActionResult> refusal;  ///< the result if the plugin must not run
    bool is_tested = true;
    std::string digest;  ///< of the script
  };

  /// `plugin` must stay loaded.
  InstalledScript(ocf::Installation installation, const agent::abi::Plugin& plugin,
                  NoticeListener listener = {});

  /// Gives the call the script's code and defaults. The first call after a change of the script
  /// runs its meta-data action.
  Admission admit(agent::AgentCall& call, const agent::LogSink& log);

 private:
  using Clock = std::chrono::steady_clock;

  void refresh();
  bool needs_defaults(const agent::AgentCall& call) const;
  void read_defaults(const agent::AgentCall& call, const agent::LogSink& log);
  std::optional<agent::ActionResult> apply_rules(agent::AgentCall& call) const;

  const ocf::Installation installation_;
  const agent::abi::Plugin& table_;
  const agent::AgentInfo plugin_;
  const NoticeListener listener_;
  std::mutex mutex_;
  std::optional<Clock::time_point> refreshed_;
  std::string file_versions_;
  std::shared_ptr<const ScriptCode> code_;  ///< null: no script is installed
  std::string notice_;
  std::string traits_;
  std::optional<DifferingDefaults> defaults_;
};

}  // namespace mainstay::executor::host

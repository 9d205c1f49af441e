// SPDX-License-Identifier: Apache-2.0
// Decides when a partial plugin's observation confirms the last result of a script's monitor. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/model/operation.h"

namespace mainstay::executor {

class Confirmations {
 public:
  /// The script runs at least this often, to repair what no observation covers.
  static constexpr Duration kLifetime{3'600'000};

  struct ScriptResult {
    int exit_code = 0;
    bool watched = false;
    std::string reason;
  };

  /// Takes the plugin's observation before a recurring monitor. Returns the script's result if it
  /// still holds. Otherwise the script must run, and script_ended() must follow.
  std::optional<ScriptResult> confirm(const model::ActionRequest& monitor,
                                      const std::string& observation, TimePoint now);
  /// The plugin has no observation, so the script decides.
  void doubt(const model::ActionRequest& monitor);
  /// Takes the result of any action. Keeps a recurring monitor's healthy result, unless forget()
  /// was called while it ran. Every failure and every other action has the effect of forget().
  void script_ended(const model::ActionRequest& action, model::OperationStatus status,
                    ScriptResult result);
  /// The resource may have changed, so the script decides the next result of each monitor.
  void forget(const std::string& resource) { resources_.erase(resource); }

 private:
  struct Entry {
    model::AgentName agent;
    model::Values parameters;
    std::string observation;
    TimePoint observed;
    std::optional<ScriptResult> result;
  };

  /// By resource and by the interval of the monitor.
  std::map<std::string, std::map<Duration, Entry>> resources_;
};

}  // namespace mainstay::executor

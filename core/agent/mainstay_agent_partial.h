// SPDX-License-Identifier: Apache-2.0
// A plugin that assists the OCF script of the same name. Installed as <mainstay/agent_partial.h>.
//
// The script runs every action and decides every result. The plugin may watch the resource, and may
// spare the script recurring monitors that would only repeat the last result.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"

namespace mainstay::agent {

/// Override any of watch(), observe() and report_details(). The Description must list the script's
/// parameters that the plugin takes into account or that cannot affect a monitor. The script alone
/// serves a resource that has any other parameter.
class PartialAgent : public ResourceAgent {
 public:
  using IsPartial = void;

  /// Called before each recurring monitor, with a short timeout. For a healthy resource, returns a
  /// text with every fact on which the script's monitor bases its result or a node attribute.
  /// Returns nothing in every other case, including errors.
  ///
  /// The script is skipped only if it reported a healthy resource after the same text, and no watch
  /// has reported a change since. Exceptions, crashes and timeouts count as nothing.
  virtual std::optional<std::string> observe(const ActionContext&) { return std::nullopt; }

  /// Called before observe(), within the same timeout, and also if the installed script is not a
  /// tested one. Calls ActionContext::set_detail() and its relatives.
  virtual void report_details(const ActionContext&) {}

  ActionResult monitor(const ActionContext& context) final {
    report_details(context);
    const auto state = context.meta(kUntestedScript) ? std::nullopt : observe(context);
    // A reason is one short line, so the text is sent as a hash.
    return state ? ActionResult{OcfExitCode::success,
                                std::to_string(std::hash<std::string>{}(*state))}
                 : left_to_script();
  }
  ActionResult start(const ActionContext&) final { return left_to_script(); }
  ActionResult stop(const ActionContext&) final { return left_to_script(); }

 private:
  static ActionResult left_to_script() {
    return ActionResult::decline("the plugin only assists the script");
  }
};

}  // namespace mainstay::agent

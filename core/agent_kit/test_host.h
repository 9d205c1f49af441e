// SPDX-License-Identifier: Apache-2.0
// A real agent host for `mainstay agent test`: no daemon is involved.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/agent_kit/verdict.h"
#include "core/base/result.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

/// Everything blocks. Destroying it ends the host and the actions that run.
class TestHost {
 public:
  /// `arguments`: mainstay-agent-host and what it is to serve. `grace`: how long past an action's
  /// timeout the host may take to say so itself.
  TestHost(model::AgentName agent, std::vector<std::string> arguments, Duration grace);
  ~TestHost();
  TestHost(const TestHost&) = delete;
  TestHost& operator=(const TestHost&) = delete;

  /// Starts the host without waiting for it. run() reports a failure.
  void start();
  /// Runs the steps at the same time, in a new host if there is none. One answer for each.
  std::vector<conformance::Answer> run(const std::vector<conformance::Step>& steps);
  /// Runs a step in another host, as a change that this host does not cause.
  conformance::Answer run_elsewhere(const conformance::Step& step);
  /// Whether the agent has established a watch in the last action.
  bool is_watching() const;
  /// Whether a watch has reported a change since the last action began, or does so within the
  /// limit.
  bool wait_for_hint(Duration limit);
  /// Whether a plugin has set this node attribute, and has not deleted it.
  bool has_attribute(const std::string& name) const;
  /// Kills the host.
  void end();
  /// What the host's process has; nothing if there is no host.
  std::optional<conformance::Use> use() const;

 private:
  class Reactor;
  std::unique_ptr<Reactor> reactor_;
};

}  // namespace mainstay::cli

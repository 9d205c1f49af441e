// SPDX-License-Identifier: Apache-2.0
// A native agent as the daemon has it: in an agent host of its own, with the capabilities that its
// plugin declares and no others.
#pragma once

#include <optional>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/agent/agent_call.h"
#include "core/executor/agent_executor.h"
#include "core/os/linux/linux_system.h"

namespace mainstay::parity {

/// In place of an exit code.
constexpr int kTimedOut = -2;

class HostedResource {
 public:
  /// Parameters, meta attributes and name are the call's. `attributes`: where the node's go.
  HostedResource(const std::string& plugin_file, agent::AgentCall call,
                 agent::AttributeSink attributes);

  /// "probe" is a monitor that does not recur. The exit code; declined if the agent leaves it to
  /// the script, kTimedOut if it was not done in time.
  int code(const std::string& action, int check_level);
  /// Waits until the agent's watch has reported a change since the last call. False: timed out.
  bool await_change();

 private:
  agent::AgentCall call_;
  boost::asio::io_context reactor_;
  os::LinuxSystem linux_{reactor_};
  std::optional<executor::AgentExecutor> executor_;
  std::uint64_t last_ = 0;
  bool has_changed_ = false;
};

}  // namespace mainstay::parity

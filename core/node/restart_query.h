// SPDX-License-Identifier: Apache-2.0
// Distinguishes a restart of a service from a stop, for which systemd sends the same signal.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/os/processes.h"

namespace mainstay::node {

/// Whether systemd's jobs (`systemctl list-jobs --plain --no-legend`) restart the service while
/// corosync keeps running.
bool comes_back_at_once(std::string_view jobs, std::string_view service = "mainstayd.service");

class RestartQuery {
 public:
  RestartQuery(os::Processes& processes, std::string service)
      : service_(std::move(service)), runner_(processes.make_runner()) {}

  /// Only while none is running. Without a reply the result is false, so resources are stopped.
  void run(std::function<void(bool is_restart)> done, int attempts = 3);
  /// Asks the installed mainstayd for its version. Without a reply the result is false.
  void check_downgrade(const std::string& own_version, std::function<void(bool is_downgrade)> done);
  bool running() const { return runner_->running(); }

 private:
  std::string service_;
  std::unique_ptr<os::ProgramRunner> runner_;
};

}  // namespace mainstay::node

// SPDX-License-Identifier: Apache-2.0
// The loop, the files and the processes of this machine.
#pragma once

#include "core/os/linux/asio_loop.h"
#include "core/os/system.h"

namespace mainstay::os {

/// The io_context outlives it.
class LinuxSystem final : private Processes {
 public:
  explicit LinuxSystem(boost::asio::io_context& io) : io_(io), loop_(io) {}

  System parts() { return {loop_, system_files(), *this}; }
  /// See AsioLoop.
  void cancel_timers() { loop_.cancel_timers(); }

 private:
  std::unique_ptr<ProgramRunner> make_runner() override;
  Result<std::unique_ptr<Helper>> start_helper(HelperRequest request,
                                               Helper::Listener listener) override;
  void kill_group(int process_group) override;
  void clear_cgroups(const std::string& parent) override;

  boost::asio::io_context& io_;
  AsioLoop loop_;
};

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/linux_system.h"

#include <csignal>
#include <utility>

#include "core/os/linux/async_process.h"
#include "core/os/linux/host_cgroup.h"
#include "core/os/linux/socket_helper.h"

namespace mainstay::os {

std::unique_ptr<ProgramRunner> LinuxSystem::make_runner() {
  return std::make_unique<AsyncProcess>(io_);
}

Result<std::unique_ptr<Helper>> LinuxSystem::start_helper(HelperRequest request,
                                                          Helper::Listener listener) {
  return start_socket_helper(io_, std::move(request), std::move(listener));
}

void LinuxSystem::kill_group(int process_group) {
  ::kill(-process_group, SIGKILL);
}

void LinuxSystem::clear_cgroups(const std::string& parent) {
  clear_host_cgroups(parent);
}

}  // namespace mainstay::os

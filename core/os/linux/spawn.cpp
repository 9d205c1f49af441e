// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/spawn.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <string_view>
#include <utility>

namespace mainstay::os {

std::vector<std::string> environment_for_child() {
  constexpr std::array<std::string_view, 5> kOurs = {
      "NOTIFY_SOCKET=", "WATCHDOG_USEC=", "WATCHDOG_PID=", "LISTEN_FDS=", "LISTEN_PID="};
  std::vector<std::string> out;
  for (char** item = environ; *item != nullptr; ++item) {
    const std::string_view text(*item);
    if (std::none_of(kOurs.begin(), kOurs.end(),
                     [&](std::string_view ours) { return text.starts_with(ours); })) {
      out.emplace_back(text);
    }
  }
  return out;
}

Result<Child> spawn(const std::vector<std::string>& arguments, const std::vector<ChildFd>& fds) {
  const Result<pid_t> pid = start_child({.arguments = arguments,
                                         .environment = environment_for_child(),
                                         .fds = fds,
                                         .own_group = true});
  if (!pid) {
    return pid.error();
  }
  Child child{*pid, UniqueFd()};
  Result<UniqueFd> pidfd = watch_child(*pid);
  if (!pidfd) {
    ::kill(child.pid, SIGKILL);
    reap(child);
    return pidfd.error();
  }
  child.pidfd = std::move(*pidfd);
  return child;
}

int reap(const Child& child) {
  ::kill(-child.pid, SIGKILL);
  return wait_for_child(child.pid);
}

}  // namespace mainstay::os

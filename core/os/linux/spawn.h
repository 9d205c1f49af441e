// SPDX-License-Identifier: Apache-2.0
// Starting our own helper program.
#pragma once

#include <string>
#include <vector>

#include "core/base/child_process.h"

namespace mainstay::os {

struct Child {
  pid_t pid = 0;
  UniqueFd pidfd;
};

/// This process's environment without the variables that are meant for this service alone.
std::vector<std::string> environment_for_child();

/// Runs arguments[0] in a process group of its own, with the given descriptors, and without the
/// environment that is meant for this service alone (NOTIFY_SOCKET and the like).
Result<Child> spawn(const std::vector<std::string>& arguments, const std::vector<ChildFd>& fds);

/// Kills the child's whole group, and waits for the child. Returns the status of waitpid(2).
int reap(const Child& child);

}  // namespace mainstay::os

// SPDX-License-Identifier: Apache-2.0
// Processes of this node, identified in a way that survives the reuse of process IDs.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/unique_fd.h"

namespace mainstay::executor::host {

struct ProcessId {
  pid_t pid = 0;
  std::uint64_t started = 0;  ///< in clock ticks since the boot
  auto operator<=>(const ProcessId&) const = default;
};

struct ProcessEntry {
  ProcessId id = {};
  pid_t parent = 0;
  bool is_zombie = false;
  pid_t group = 0;
};

/// Nothing if the process does not exist. All functions below read /proc; any thread may call them.
std::optional<ProcessEntry> find_process(pid_t pid);
/// Nothing also if the process ID now belongs to another process.
std::optional<ProcessEntry> find_process(const ProcessId& id);

std::vector<ProcessEntry> living_processes();
/// The living children of `parent`.
std::vector<ProcessEntry> children_of(pid_t parent);
/// The living processes of the cgroup with this directory.
std::vector<ProcessEntry> members_of(const std::string& cgroup);
/// The process's path in the unified cgroup hierarchy, such as "/system.slice/cron.service". Empty
/// if it has none.
std::string cgroup_of(pid_t pid);

/// The name of the process's program, cut to 15 characters. Empty if the process does not exist.
std::string name_of(pid_t pid);

/// The living process that a PID file names. Nothing for PID 1, and for anything but a regular
/// file.
std::optional<ProcessId> process_of_pid_file(const std::string& path);

/// A pidfd, which is readable after the process has exited. Invalid if the process does not exist.
UniqueFd open_process(const ProcessId& id);
/// Never signals another process that has the same process ID.
void signal_process(const ProcessId& id, int signal);
/// Returns when the process has exited, at the limit, or after 50 ms.
void await_exit(const ProcessId& process, std::chrono::steady_clock::time_point limit);

}  // namespace mainstay::executor::host

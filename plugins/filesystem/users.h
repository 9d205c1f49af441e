// SPDX-License-Identifier: Apache-2.0
// Who keeps a filesystem busy, found in /proc as fuser(1) does.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "plugins/filesystem/mounts.h"

namespace mainstay::filesystem {

/// Whose processes count.
enum class Reach : std::uint8_t {
  mount,      ///< those who came by this mount: others may use the filesystem by another one
  filesystem  ///< all who use the filesystem, in containers too
};

/// Processes with a file, directory, program or mapping there. Never the caller nor its parent: a
/// cluster that ends itself stops nothing.
std::vector<pid_t> users_of(const Mount& mount, Reach reach);

/// The same for a filesystem that has no mount point here, by the numbers of its former mount.
std::vector<pid_t> users_of_detached(int mount_id, dev_t device);

/// "1234 (postgres)", for the log.
std::string describe_process(pid_t process);

/// Signals them and waits until all have ended, at most that long; that long if there are none,
/// for what cannot be seen to end.
void signal_and_wait(const std::vector<pid_t>& processes, int signal,
                     std::chrono::milliseconds longest);

}  // namespace mainstay::filesystem

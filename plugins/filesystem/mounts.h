// SPDX-License-Identifier: Apache-2.0
// What is mounted where, and mounting: by libmount, which knows loop devices and tags (UUID=), and
// by mount(8) where a helper (mount.nfs) or another host takes part, which may take its time.
// Threading: any. Errors: errno, with the words of libmount or the helper.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace mainstay::filesystem {

struct Mount {
  int id = 0;
  std::string source;
  std::string root;  ///< what of the filesystem is shown: "/", or the directory that was bound
  std::string target;
  std::string fstype;
  dev_t device = 0;
};

/// A mount table (ours, or /proc/PID/mountinfo), as the kernel orders it.
Result<std::vector<Mount>> list_mounts(const std::string& table = "/proc/self/mountinfo");

/// The last one at that place: it covers those before it.
const Mount* find_at(const std::vector<Mount>& mounts, const std::string& target);
/// Mounts below a directory, not at itself; the deepest first.
std::vector<Mount> below(const std::vector<Mount>& mounts, const std::string& directory);
/// The other mounts of the block device that is mounted here. None if the host itself runs from it.
std::vector<Mount> elsewhere(const std::vector<Mount>& mounts, const Mount& here);
/// Whether `mount` shows the directory `source`, by whatever mount that is reached itself.
bool is_bind_of(const std::vector<Mount>& mounts, const Mount& mount, const std::string& source);
/// Whether its path leads elsewhere, because something is mounted over it or a directory above it.
bool is_covered(const Mount& mount);

/// "UUID=…", "LABEL=…" to a path; other text stays. None: there is no such device.
std::optional<std::string> resolve(const std::string& device);

/// Whether two block devices hold filesystems with the same UUID or label, as a snapshot and its
/// origin do, or a multipath map and its paths. It reads both devices.
bool share_uuid_or_label(const std::string& left, const std::string& right);

/// Whether that type has a program of its own to mount it.
bool has_helper(const std::string& fstype);

/// An empty type is found out. A helper is killed at the deadline; the kernel takes its time.
Status mount(const std::string& device, const std::string& directory, const std::string& fstype,
             const std::string& options, std::chrono::steady_clock::time_point deadline);
/// EBUSY when it is in use. `force` for a server that does not answer: what is still to be written
/// is lost. Where a server or a process is the filesystem, it is not waited for any longer than
/// until the deadline.
Status unmount(const Mount& mounted, bool force, std::chrono::steady_clock::time_point deadline);

}  // namespace mainstay::filesystem

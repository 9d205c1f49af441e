// SPDX-License-Identifier: Apache-2.0
// The mount that an earlier action found at the mount point, and its record.
#pragma once

#include <optional>
#include <string>

#include "core/agent/mainstay_agent_start_record.h"
#include "plugins/filesystem/mounted_device.h"
#include "plugins/filesystem/mounts.h"
#include "plugins/filesystem/settings.h"

namespace mainstay::filesystem {

struct KnownMount {
  bool is_own = false;  ///< false: it was there although the resource was not started
  int id = 0;
  dev_t device = 0;
  std::string target;
  dev_t block_device = 0;  ///< see block_device_of()

  static KnownMount of(const Mount& mount, bool is_own) {
    return {is_own, mount.id, mount.device, mount.target, block_device_of(mount)};
  }
  bool operator==(const KnownMount&) const = default;

  /// Whether its path leads to it. This is much cheaper than reading the mount table.
  bool is_on_top() const;
  /// The kernel reuses both numbers, so the mount may also be a later one.
  bool has_numbers_of(const Mount& mount) const { return mount.id == id && mount.device == device; }
  /// A block device that was mounted again at the same place is the same.
  bool is(const Mount& mount) const {
    return mount.target == target && mount.device == device &&
           (mount.id == id || is_numbered_by_device(mount));
  }
};

/// Keeps a KnownMount until the next boot. `context` must outlive it.
class MountRecord {
 public:
  MountRecord(const agent::ActionContext& context, const Settings& settings)
      : mount_(context, {"Filesystem", settings.device, settings.directory}),
        block_device_(context, {"Filesystem", settings.device, settings.directory, "device"}) {}

  /// Nothing if there is no record, or if it is malformed.
  std::optional<KnownMount> read() const;
  void write(const KnownMount& known) const;
  void remove() const;

 private:
  agent::StartRecord mount_;
  agent::StartRecord block_device_;  ///< only if the mount's own number is not that of the device
};

}  // namespace mainstay::filesystem

// SPDX-License-Identifier: Apache-2.0
// The mount that an earlier action found at the mount point, as text for a StartRecord.
#pragma once

#include <optional>
#include <string>

#include "plugins/filesystem/mounted_device.h"
#include "plugins/filesystem/mounts.h"

namespace mainstay::filesystem {

struct KnownMount {
  bool is_own = false;  ///< false: it was there although the resource was not started
  int id = 0;
  dev_t device = 0;
  std::string target;

  static KnownMount of(const Mount& mount, bool is_own) {
    return {is_own, mount.id, mount.device, mount.target};
  }
  /// Nothing if the text is malformed.
  static std::optional<KnownMount> parse(const std::string& text);
  std::string text() const;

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

}  // namespace mainstay::filesystem

// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/known_mount.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <sstream>

namespace mainstay::filesystem {

std::optional<KnownMount> KnownMount::parse(const std::string& text) {
  KnownMount known;
  std::istringstream fields(text);
  std::string owner;
  fields >> owner >> known.id >> known.device >> std::ws;
  known.is_own = owner == "own";
  return std::getline(fields, known.target, '\0') ? std::optional(known) : std::nullopt;
}

std::string KnownMount::text() const {
  return (is_own ? "own " : "other ") + std::to_string(id) + " " + std::to_string(device) + " " +
         target;
}

bool KnownMount::is_on_top() const {
  struct statx there {};
  return ::statx(AT_FDCWD, target.c_str(), AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, STATX_MNT_ID,
                 &there) == 0 &&
         (there.stx_mask & STATX_MNT_ID) != 0 &&
         (there.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0 &&
         there.stx_mnt_id == static_cast<std::uint64_t>(id) &&
         makedev(there.stx_dev_major, there.stx_dev_minor) == device;
}

}  // namespace mainstay::filesystem

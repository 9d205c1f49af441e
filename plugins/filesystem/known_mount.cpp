// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/known_mount.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <sstream>

namespace mainstay::filesystem {

std::optional<KnownMount> MountRecord::read() const {
  KnownMount known;
  std::istringstream fields(mount_.read().value_or(""));
  std::string owner;
  fields >> owner >> known.id >> known.device >> std::ws;
  known.is_own = owner == "own";
  if (!std::getline(fields, known.target, '\0')) {
    return std::nullopt;
  }
  if (major(known.device) != 0) {
    known.block_device = known.device;
  } else {
    std::istringstream(block_device_.read().value_or("0")) >> known.block_device;
  }
  return known;
}

void MountRecord::write(const KnownMount& known) const {
  if (known.block_device != 0 && known.block_device != known.device) {
    block_device_.write(std::to_string(known.block_device));
  } else {
    block_device_.remove();
  }
  mount_.write((known.is_own ? "own " : "other ") + std::to_string(known.id) + " " +
               std::to_string(known.device) + " " + known.target);
}

void MountRecord::remove() const {
  mount_.remove();
  block_device_.remove();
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

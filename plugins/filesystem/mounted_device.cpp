// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/mounted_device.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <utility>

#include "core/base/unique_fd.h"

namespace mainstay::filesystem {
namespace {

/// Types that go by several names; none: it may be listed as anything ("fuse.glusterfs").
std::string_view family_of(std::string_view fstype) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 10> kFamilies = {
      {{"nfs", "nfs"},
       {"nfs4", "nfs"},
       {"efs", "nfs"},
       {"aznfs", "nfs"},
       {"cifs", "cifs"},
       {"smbfs", "cifs"},
       {"smb3", "cifs"},
       {"overlay", "overlay"},
       {"overlayfs", "overlay"},
       {"tmpfs", "tmpfs"}}};
  for (const auto& [name, family] : kFamilies) {
    if (name == fstype) {
      return family;
    }
  }
  return {};
}

}  // namespace

/// The kernel numbers filesystems that have no device by 0:N, and those that may have several, as
/// btrfs.
bool is_numbered_by_device(const Mount& mount) {
  return major(mount.device) != 0;
}

dev_t block_device_of(const Mount& mount) {
  if (is_numbered_by_device(mount)) {
    return mount.device;
  }
  // Any other source could be on a file server that does not answer.
  struct stat status {};
  const bool is_device = mount.source.starts_with("/dev/") &&
                         ::stat(mount.source.c_str(), &status) == 0 && S_ISBLK(status.st_mode);
  return is_device ? status.st_rdev : 0;
}

bool is_claimed(dev_t device) {
  const std::filesystem::path directory =
      "/sys/dev/block/" + std::to_string(major(device)) + ":" + std::to_string(minor(device));
  std::error_code error;
  std::string name = std::filesystem::read_symlink(directory, error).filename();
  // A device that is part of another one, such as a multipath map, cannot be mounted.
  if (error || !std::filesystem::is_empty(directory / "holders", error)) {
    return false;
  }
  std::ranges::replace(name, '!', '/');
  const UniqueFd file(::open(("/dev/" + name).c_str(), O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC));
  return !file && errno == EBUSY;
}

bool may_be_on_device(const Mount& mount, const std::string& device) {
  struct stat status {};
  const bool is_known = ::stat(device.c_str(), &status) == 0 && S_ISBLK(status.st_mode);
  if (is_numbered_by_device(mount)) {
    return !is_known || status.st_rdev == mount.device;
  }
  return family_of(mount.fstype).empty();
}

bool may_be_on_file(const Mount& mount, const std::string& file) {
  if (!is_numbered_by_device(mount)) {
    return family_of(mount.fstype).empty();
  }
  std::ifstream in("/sys/dev/block/" + std::to_string(major(mount.device)) + ":" +
                   std::to_string(minor(mount.device)) + "/loop/backing_file");
  std::string backing;
  if (!std::getline(in, backing)) {
    constexpr unsigned kLoop = 7;
    return major(mount.device) == kLoop;
  }
  std::error_code unknown;  // the file may have been removed or replaced since
  const bool is_same = std::filesystem::equivalent(backing, file, unknown);
  return unknown || is_same;
}

bool may_be_of_type(const Mount& mount, const std::string& fstype) {
  const std::string_view wanted = family_of(fstype);
  const std::string_view listed = family_of(mount.fstype);
  const bool is_whole = mount.root == "/";  // or a directory of it is bound there
  if (!is_whole && (wanted == "tmpfs" || wanted == "overlay")) {
    return false;
  }
  return wanted.empty() || (listed.empty() ? !is_numbered_by_device(mount) : listed == wanted);
}

}  // namespace mainstay::filesystem

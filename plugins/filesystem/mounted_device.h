// SPDX-License-Identifier: Apache-2.0
// Whether a mount can be that of the configured device, which has many names. An unclear case
// counts as a match, because overlooking a running resource is worse than the reverse.
#pragma once

#include <string>

#include "plugins/filesystem/mounts.h"

namespace mainstay::filesystem {

/// False for a filesystem without a device, and for btrfs, which may have several.
bool is_numbered_by_device(const Mount& mount);
/// The block device that the filesystem holds, or one of several. 0 if it has none.
dev_t block_device_of(const Mount& mount);
/// By the device's number: links, /dev/mapper and UUID= lead to the same one.
bool may_be_on_device(const Mount& mount, const std::string& device);
/// A file on a loop device.
bool may_be_on_file(const Mount& mount, const std::string& file);
/// For a file system without a device. A file server's name and path may be listed as another
/// client wrote them, so only the type counts.
bool may_be_of_type(const Mount& mount, const std::string& fstype);

/// Whether a filesystem, in any mount namespace, holds the block device. False if that is unknown.
bool is_claimed(dev_t device);

}  // namespace mainstay::filesystem

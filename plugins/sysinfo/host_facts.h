// SPDX-License-Identifier: Apache-2.0
// The properties of this host that SysInfo reports.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace mainstay::sysinfo {

/// The kernel, the CPUs and the memory, by attribute name. Unavailable values are omitted.
std::map<std::string, std::string> host_facts();

/// The MiB that unprivileged users can still write to a filesystem. `path` is a file in the
/// filesystem or its mounted block device.
std::optional<std::int64_t> free_megabytes(const std::string& path);

}  // namespace mainstay::sysinfo

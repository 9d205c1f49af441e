// SPDX-License-Identifier: Apache-2.0
// The units and attribute names of free disk space. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mainstay::sysinfo {

/// The bytes in one B, K, M, G, T or P, in either case. "GB" and "GiB" equal "G".
std::optional<std::int64_t> unit_bytes(std::string_view unit);

/// The whole MiB in "500M" or "1.5G". A plain number is a multiple of `default_unit` bytes.
std::optional<std::int64_t> parse_megabytes(std::string_view size, std::int64_t default_unit);

/// Converts to multiples of `unit` bytes and rounds down.
std::int64_t in_unit(std::int64_t megabytes, std::int64_t unit);

/// "root_free" for "/", and "var_log_free" for "/var/log".
std::string disk_attribute(std::string path);

}  // namespace mainstay::sysinfo

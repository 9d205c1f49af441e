// SPDX-License-Identifier: Apache-2.0
// The names of systemd units.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace mainstay::systemd {

/// The drop-in that an agent keeps for a unit while the cluster runs it.
inline constexpr const char* kAgentDropIn = "zzz-mainstay.conf";

/// The unit of a resource type: "apache2" and "apache2.service" are the same, other kinds (.socket,
/// .mount, .timer, .path, .target) need their suffix. None for what cannot be a unit's name, or a
/// template without an instance.
std::optional<std::string> unit_name(std::string_view type);

/// The type that a unit file name is listed as: services without their suffix; none for other
/// files, and for templates, which are no units before they have an instance.
std::optional<std::string> type_of_unit_file(std::string_view path);

/// A line of the list of guarded units, without its line break.
std::string guard_line(std::string_view unit, std::string_view resource, bool is_bypassed,
                       std::string_view group);

}  // namespace mainstay::systemd

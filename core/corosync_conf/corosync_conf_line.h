// SPDX-License-Identifier: Apache-2.0
// One line of corosync.conf as corosync itself reads it (exec/coroparse.c of corosync 3.1).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace mainstay::corosync_conf {

struct ConfLine {
  enum class Kind : std::uint8_t { nothing, opens, closes, sets };
  Kind kind = Kind::nothing;
  std::string_view name{};   ///< of the section that it opens, or of the setting
  std::string_view value{};  ///< of the setting
};

/// Errors: what corosync refuses.
Result<ConfLine> read_conf_line(std::string_view line);

/// A value as corosync reads a number: decimal, with an optional '+'.
std::optional<std::uint32_t> parse_conf_number(std::string_view text);

/// "totem.token" for the path of a section and a name in it.
std::string path_below(const std::string& above, std::string_view name);

}  // namespace mainstay::corosync_conf

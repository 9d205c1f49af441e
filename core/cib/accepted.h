// SPDX-License-Identifier: Apache-2.0
// The last configuration that most nodes had together, noted where a configuration is stored: a
// part without quorum may change it more often than the cluster does, and then counts further.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/cib/document.h"

namespace mainstay::cib {

struct Accepted {
  /// Corosync's ring number. It only grows, and any two majorities have a node in common. The
  /// configuration of the later ring therefore includes the changes that the other's majority
  /// accepted.
  std::uint64_t ring = 0;
  Version version = {};  ///< without updates
  auto operator<=>(const Accepted&) const = default;
};

/// The stored form of a configuration and, in a comment behind it, that note.
std::string with_accepted(const std::string& text, const Accepted& accepted);

/// The content of such a comment; 0.0.0 without one.
Accepted accepted_in(std::string_view text);

}  // namespace mainstay::cib

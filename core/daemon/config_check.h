// SPDX-License-Identifier: Apache-2.0
// Finds the lines of mainstay.conf that the parser would ignore or misread. They are warnings, not
// errors, because earlier releases accepted such files and an upgrade must not stop the daemon.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::daemon {

struct ConfigCheck {
  static constexpr std::size_t kMaxWarnings = 10;

  /// "FILE:LINE: …" for each faulty line; after kMaxWarnings, one that counts the others.
  std::vector<std::string> warnings;
  /// By name: "FILE:LINE: 'VALUE'" of each known setting, to begin an error about its value.
  std::map<std::string, std::string> locations;
};

/// Checks the normalized_lines() of the file `path` against the `known` names.
ConfigCheck check_config(const std::string& path, std::string_view content,
                         const std::vector<std::string>& known);

}  // namespace mainstay::daemon

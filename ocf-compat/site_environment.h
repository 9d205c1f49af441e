// SPDX-License-Identifier: Apache-2.0
// The variables that a site sets for its agents in Pacemaker's environment file.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mainstay::ocf {

struct Assignment {
  int line = 0;
  std::string name;
  std::string value;
  bool operator==(const Assignment&) const = default;

  /// systemd ignores other names, such as "export NAME".
  bool has_valid_name() const;
};

/// Reads the format of systemd's EnvironmentFile=, by which Pacemaker receives the file. Pure.
std::vector<Assignment> parse_environment_file(std::string_view text);

/// The assignments of a file; none if it is missing, unreadable or larger than 1 MiB.
std::vector<Assignment> read_environment_file(const std::string& path);

/// Adds the site's variables to the environment of this process, which must have no other thread.
void adopt_site_environment();

}  // namespace mainstay::ocf

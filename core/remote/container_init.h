// SPDX-License-Identifier: Apache-2.0
// The duties of mainstay-remoted as the first process of a container.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace mainstay::remote {

/// The variables in the text of /etc/pacemaker/pcmk-init.env. A line is NAME=VALUE, where the value
/// may be quoted and followed by a comment. Other lines are ignored, as in Pacemaker.
std::map<std::string, std::string> parse_environment(std::string_view text);

/// Loads that file and forks. The child gets no value and continues as the daemon. The parent reaps
/// orphans and forwards SIGTERM and SIGINT until the child has ended, and gets its exit code.
/// Call it before there are threads.
std::optional<int> serve_as_init();

}  // namespace mainstay::remote

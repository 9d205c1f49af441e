// SPDX-License-Identifier: Apache-2.0
// How systemd's units are, by what lies in files: to start systemctl costs more than all the rest
// of `status`.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "core/report/status/status_view.h"

namespace mainstay::cli {

/// None if the files do not show the state, as for an inactive unit; systemctl is then required.
/// `unit`: "corosync"; it can be enabled. `root`: of the file system.
std::optional<report::DaemonState> state_of_running_unit(const std::string& unit,
                                                         const std::filesystem::path& root = "/");

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// Where the plugins beside this program are.
#pragma once

#include <string>

namespace mainstay::executor::host {

/// The build tree's plugins for the build tree's program, the installed ones for the installed.
std::string plugin_directory();

}  // namespace mainstay::executor::host

// SPDX-License-Identifier: Apache-2.0
// Writes a backtrace to the standard error when a plugin crashes its process.
#pragma once

#include <string>

namespace mainstay::executor::host {

/// The process still ends with the signal. `address` is any address within the loaded plugin.
void report_crashes(const std::string& plugin_file, const void* address);

}  // namespace mainstay::executor::host

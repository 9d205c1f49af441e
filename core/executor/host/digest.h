// SPDX-License-Identifier: Apache-2.0
// Identifies the build of a plugin or the version of a script.
#pragma once

#include <string>

namespace mainstay::executor::host {

/// The first 12 hexadecimal digits of the SHA-256 sum.
std::string digest_of(const std::string& bytes);

}  // namespace mainstay::executor::host

// SPDX-License-Identifier: Apache-2.0
// What is typed without being shown.
#pragma once

#include <string>

namespace mainstay::cli {

/// One line of stdin. A terminal is asked with `question`, and does not show the answer.
std::string read_hidden(const std::string& question);

}  // namespace mainstay::cli

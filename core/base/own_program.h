// SPDX-License-Identifier: Apache-2.0
// Where the program that runs lies, and what was installed with it.
#pragma once

#include <filesystem>
#include <string>

namespace mainstay {

std::filesystem::path own_program();

/// One of our helper programs: in $MAINSTAY_LIBEXEC, beside this program in a build tree, or else
/// the installed one.
std::string libexec_program(const std::string& name);

/// The directory of crm_attribute and similar tools, which comes first in an agent's PATH. Empty if
/// there is none.
std::string tools_directory();

}  // namespace mainstay

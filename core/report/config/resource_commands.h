// SPDX-License-Identifier: Apache-2.0
// `resource config --output-format=cmd`: resources as the commands that would make them again.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// For a shell. The named resources, or all but fencing devices. Errors: a name that does not
/// exist.
Result<std::string> resource_commands_text(const cib::Document& cib, const Strings& ids);

}  // namespace mainstay::report

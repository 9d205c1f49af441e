// SPDX-License-Identifier: Apache-2.0
// `constraint config --output-format=cmd`: constraints as the commands that would make them again.
#pragma once

#include <string>
#include <string_view>

#include "core/cib/document.h"

namespace mainstay::report {

/// For a shell. `tag` selects one kind of constraint ("rsc_order"). A constraint that no command
/// can express becomes a comment.
std::string constraint_commands_text(const cib::Document& cib, std::string_view tag = {});

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
// What somebody may go on with who types a command.
#pragma once

#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"

namespace mainstay::cli {

/// `line`: from the program's name to the cursor. Gives what the last word, perhaps an empty one,
/// may become: commands, switches, resources and nodes of the cluster, options and their values.
Strings completions(const cib_edit::Snapshot& at, const std::string& line);

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// Shared parts of `attribute` and `utilization`.
#pragma once

#include "core/cib_edit/attributes.h"
#include "core/client/command.h"

namespace mainstay::cli {

/// Nothing given: shows all; an owner alone: its own; with NAME=VALUE: sets.
Result<CommandResult> show_or_set_attributes(const Snapshot& at, const CommandArgs& request,
                                             cib_edit::AttributePlace::Section section);

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
// --list-options of crm_attribute and crm_resource, from which pcs 0.12 and crmsh 5 read the names
// and types of options.
#pragma once

#include "core/crm_tools/answer.h"

namespace mainstay::cli::crm {

enum class OptionList { cluster, primitive, fencing };

/// Prints the options as text, or as OCF metadata inside the XML result.
void print_options(Run& run, OptionList list);

}  // namespace mainstay::cli::crm

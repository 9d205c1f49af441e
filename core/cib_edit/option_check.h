// SPDX-License-Identifier: Apache-2.0
// Errors and warnings for the options that a command sets.
#pragma once

#include <string>

#include "core/cib/options.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// "'x' is not a valid batch-limit value, use an integer"; empty: nothing is wrong. `name`: the one
/// that was used.
std::string value_error(const cib::Option& option, const std::string& name,
                        const std::string& value);

/// The current and older names of the options, sorted.
Strings option_names(cib::OptionOwner owner);

/// Sentences about what is allowed and hardly meant: options of no effect, names that are nearly
/// those of others, values that will not be understood.
Strings doubts_about(cib::OptionOwner owner, const Options& values);

}  // namespace mainstay::cib_edit

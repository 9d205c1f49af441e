// SPDX-License-Identifier: Apache-2.0
// Suggestions for mistyped resource IDs and node names.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cli {

/// The arguments of a failed command that `error` reports as missing.
Strings missing_names(const Error& error, const Strings& args);

/// "Did you mean 'Web'?" for the first of `missing` that resembles a resource or node of `cib`.
/// For the name of another kind of object, it names that kind, and what the user of `command` may
/// have meant. Empty if there is no suggestion.
std::string name_suggestion(const Strings& missing, const cib::Document& cib,
                            std::string_view command);

}  // namespace mainstay::cli

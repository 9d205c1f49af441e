// SPDX-License-Identifier: Apache-2.0
// --pattern of crm_attribute and attrd_updater.
#pragma once

#include <functional>
#include <string>

#include "core/base/result.h"

namespace mainstay::cli::crm {

using NamePredicate = std::function<bool(const std::string& name)>;

/// Whether a name contains a match of the extended regular expression.
/// Errors: Errc::invalid_input if the expression is malformed.
Result<NamePredicate> name_pattern(const std::string& expression);

}  // namespace mainstay::cli::crm

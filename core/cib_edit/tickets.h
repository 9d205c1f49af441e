// SPDX-License-Identifier: Apache-2.0
// The state of tickets. It is part of the status, so it ends when all nodes stop.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

Strings ticket_names(const cib::Document& cib);
bool is_granted(const cib::Document& cib, const std::string& ticket);

/// Sets attributes ("granted", "standby", …) and removes those with an empty value, in one change.
/// Errors: a name that is invalid in the CIB.
Result<CibChange> change_ticket(const std::string& ticket, const Options& values);
Result<CibChange> forget_ticket(const std::string& ticket);

}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
// What a cluster knows of tickets. It is status: it ends when all its nodes stop.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

Strings ticket_names(const cib::Document& cib);
bool is_granted(const cib::Document& cib, const std::string& ticket);

/// Sets attributes ("granted", "standby", …) and removes those whose value is empty, all at once.
/// Errors: a name that cannot stand in the CIB.
Result<CibChange> change_ticket(const std::string& ticket, const Options& values);
Result<CibChange> forget_ticket(const std::string& ticket);

}  // namespace mainstay::cib_edit

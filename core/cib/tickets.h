// SPDX-License-Identifier: Apache-2.0
// The states of tickets, carried across a restart of the only daemon that has them.
#pragma once

#include <string>

#include "core/base/time.h"
#include "core/cib/document.h"

namespace mainstay::cib {

/// The <tickets> element of the status section; empty if there is none.
std::string tickets_text(const Document& document);

/// The edits that put such a text into a status section without tickets. A ticket whose lease has
/// expired is left out, because another site may hold it by now. Empty for unreadable text.
Change restore_tickets(const std::string& text, WallTime now);

}  // namespace mainstay::cib

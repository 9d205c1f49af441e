// SPDX-License-Identifier: Apache-2.0
// IDs and times of day, as commands parse and print them.
#pragma once

#include <string>

#include "core/base/format.h"
#include "core/base/result.h"
#include "core/base/time.h"
#include "core/base/words.h"

namespace mainstay::cib_edit {

/// Checks an XML ID against the CIB's schema. `what` names it in the message ("resource name").
Status check_id(const std::string& id, const std::string& what);

/// Joins the indented lines of each pcs-style warning into sentences, for output that has no line
/// breaks, such as the web UI.
Strings as_sentences(Strings warnings);

/// "Tue Nov 24 00:18:15 2026", local time.
std::string local_time(WallTime time);

}  // namespace mainstay::cib_edit

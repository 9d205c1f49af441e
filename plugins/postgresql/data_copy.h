// SPDX-License-Identifier: Apache-2.0
// Replaces the local data with a copy of the primary's.
#pragma once

#include <string>

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// For the repair job. With `keeps_data`, the old data is never deleted. Otherwise that happens
/// when the copy streams. An interrupted call can be repeated.
void copy_data(Site& site, const std::string& primary, Session& session, bool keeps_data);

}  // namespace mainstay::postgresql

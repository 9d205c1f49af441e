// SPDX-License-Identifier: Apache-2.0
// The background jobs.
#pragma once

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// Rewinds or copies, so that the data can follow the running primary. It checks for itself that
/// the data is not required, and can be interrupted at any point.
void repair_data(Site& site);

/// After the server streams: archives the WAL of a former primary, and deletes obsolete data.
void tidy_data(Site& site);

}  // namespace mainstay::postgresql

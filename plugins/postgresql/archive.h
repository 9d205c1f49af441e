// SPDX-License-Identifier: Apache-2.0
// Archives the WAL that a former primary has left. As a standby, its server no longer does that.
#pragma once

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

bool has_unarchived_wal(const Site& site, Session& session);

/// Runs the user's archive_command for each such file, as the server would. For a job.
void archive_remaining_wal(const Site& site);

}  // namespace mainstay::postgresql

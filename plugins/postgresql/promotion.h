// SPDX-License-Identifier: Apache-2.0
// Makes the local instance the primary.
#pragma once

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// Requires Site::may_act() and an instance that has a promotion score. `session` is null if the
/// server accepts no connections. Without a server, the data must satisfy may_resume(). Returns
/// when the server accepts writes.
void promote_server(Site& site, Session* session);

}  // namespace mainstay::postgresql

// SPDX-License-Identifier: Apache-2.0
// Makes the local standby the primary.
#pragma once

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

/// Requires Site::may_act() and a server that has a promotion score. `session` is null if the
/// server accepts no connections. Returns when the server accepts writes.
void promote_server(Site& site, Session* session);

}  // namespace mainstay::postgresql

// SPDX-License-Identifier: Apache-2.0
// The state of a Redis server's replication, as details of its instance.
#pragma once

#include "plugins/redis/session.h"

namespace mainstay::redis {

/// A replica is fit for promotion if it receives all current data of its primary within `limit`.
/// `local` is an authenticated session with the server of this node.
void report_replication(const agent::ActionContext& context, Session& local,
                        const partial::TimeLimit& limit);

}  // namespace mainstay::redis

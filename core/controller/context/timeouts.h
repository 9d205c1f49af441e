// SPDX-License-Identifier: Apache-2.0
// Timeouts on which several parts of the controller must agree.
#pragma once

#include "core/base/time.h"
#include "core/cib/query.h"
#include "core/cib/settings.h"

namespace mainstay::controller {

/// How long the cluster waits for a mainstayd whose host is a corosync member.
inline Duration lost_daemon_timeout(const cib::Document& document) {
  return cib::Settings(document).cluster().lost_daemon_timeout;
}

/// The time in which a daemon that restarts is usually back in its cluster.
inline constexpr Duration kDaemonRestart{3'000};

/// How long the cluster waits for an unreachable node in maintenance mode before it stops probing
/// it.
inline constexpr Duration kAbsenceTimeout{10'000};

}  // namespace mainstay::controller

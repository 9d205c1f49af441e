// SPDX-License-Identifier: Apache-2.0
// The limits of mainstay-metrics.socket. systemd enforces them only if it accepts the connections.
#pragma once

#include <cstddef>

namespace mainstay::metrics {

struct Limits {
  std::size_t connections = 64;
  std::size_t per_source = 16;
};

/// The unit's MaxConnections and MaxConnectionsPerSource. A limit that systemd does not report
/// within a second keeps the value above.
Limits limits_of_socket(const char* unit);

}  // namespace mainstay::metrics

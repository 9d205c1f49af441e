// SPDX-License-Identifier: Apache-2.0
// The queries that mainstay-metrics sends to mainstayd and corosync. They block, and require root.
#pragma once

#include <optional>
#include <string>

#include "core/cib/serving.h"

namespace mainstay::metrics {

/// All metrics, in Prometheus' text format. A collector that fails is reported in them.
std::string gather();

/// The state of the resource on this node; none if there is no such resource. If the daemon does
/// not respond within a second, it is `stopped`, unless the daemon is restarting gracefully.
std::optional<cib::Serving> query_role(const std::string& resource);

}  // namespace mainstay::metrics

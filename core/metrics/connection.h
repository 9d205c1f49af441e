// SPDX-License-Identifier: Apache-2.0
// One HTTP connection to mainstay-metrics.
#pragma once

namespace mainstay::metrics {

enum class Offer { everything, checks };

/// Reads one request from standard input, writes the response to standard output, and exits. An
/// unprivileged child parses the request, so root sees only a checked resource ID. If `turns` is a
/// file descriptor, the processes that share it collect their metrics one at a time.
[[noreturn]] void serve_connection(Offer offer, int turns = -1);

}  // namespace mainstay::metrics

// SPDX-License-Identifier: Apache-2.0
// Concurrent connections to the API servers of other hosts.
#pragma once

#include <vector>

#include "core/api/transport/host_request.h"
#include "core/base/unique_fd.h"

namespace mainstay::api {

/// Returns a non-blocking socket or an error with the host's name, in the order of the requests.
/// Never uses a proxy. Blocks for at most `timeout`, so it is only for the command line.
std::vector<Result<UniqueFd>> connect_to(const std::vector<HostRequest>& requests,
                                         Duration timeout);

}  // namespace mainstay::api

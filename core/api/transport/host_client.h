// SPDX-License-Identifier: Apache-2.0
// Concurrent requests to the API servers of other hosts.
#pragma once

#include <vector>

#include "core/api/transport/host_key.h"
#include "core/api/transport/host_request.h"

namespace mainstay::api {

/// POSTs. Responses stand in the order of the requests. Blocks: for the command line.
std::vector<HostResponse> query_hosts(const std::vector<HostRequest>& requests, const HostKey& own,
                                      const HostTimeouts& timeout = {});

}  // namespace mainstay::api

// SPDX-License-Identifier: Apache-2.0
// Requests to other hosts' gates, all at once.
#pragma once

#include <vector>

#include "core/api/transport/host_key.h"
#include "core/api/transport/host_request.h"

namespace mainstay::api {

/// POSTs. Responses stand in the order of the requests. Blocks: for the command line.
std::vector<HostResponse> ask_hosts(const std::vector<HostRequest>& requests, const HostKey& own,
                                    const HostTimeouts& timeout = {});

}  // namespace mainstay::api

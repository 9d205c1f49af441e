// SPDX-License-Identifier: Apache-2.0
// Connections to the gates of other hosts, all made at once.
#pragma once

#include <vector>

#include "core/api/transport/host_request.h"
#include "core/base/unique_fd.h"

namespace mainstay::api {

/// In the order of the requests: a socket that never blocks, or why there is none, with the host's
/// name. Proxies are never used. Blocks for `patience` at most: for the command line.
std::vector<Result<UniqueFd>> connect_to(const std::vector<HostRequest>& requests,
                                         Duration timeout);

}  // namespace mainstay::api

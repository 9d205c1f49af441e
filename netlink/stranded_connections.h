// SPDX-License-Identifier: Apache-2.0
// TCP connections whose local address has been removed from this host. They can neither send nor
// receive, but the kernel reports no error, so their server waits for them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/result.h"

namespace mainstay::netlink {

/// Aborts those of one cgroup, and returns their number. `cgroup` is the inode of its directory.
/// Sockets that may use any address (IP_TRANSPARENT, IP_FREEBIND) or are bound to an interface are
/// skipped, and so are all sockets before Linux 5.10. Requires CAP_NET_ADMIN.
/// Errors: the kernel's, such as EOPNOTSUPP without CONFIG_INET_DIAG_DESTROY.
Result<std::size_t> abort_stranded_connections(std::uint64_t cgroup);

}  // namespace mainstay::netlink

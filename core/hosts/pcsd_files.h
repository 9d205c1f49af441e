// SPDX-License-Identifier: Apache-2.0
// Files of pcsd that automation reads before it runs a pcs command.
#pragma once

#include <string>

#include "core/api/transport/known_hosts.h"

namespace mainstay::cli {

inline constexpr const char* kPcsdKnownHostsPath = "/var/lib/pcsd/known-hosts";

/// Writes the names and addresses of `hosts` to `path` in the format of pcsd, without tokens. A
/// file that pcsd wrote stays unchanged, because a return to pcsd requires its tokens. Fails if the
/// file cannot be written.
Status mirror_known_hosts(const api::KnownHosts& hosts, const std::string& path);

}  // namespace mainstay::cli

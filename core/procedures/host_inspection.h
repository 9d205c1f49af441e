// SPDX-License-Identifier: Apache-2.0
// Gathers the facts about this host for `mainstay check`. It changes nothing.
#pragma once

#include <optional>

#include "core/corosync_conf/conf_section.h"
#include "core/operations/node_facts.h"

namespace mainstay::cli {

/// Blocks while the resolver works.
operations::HostFacts inspect_host(const operations::HostQuery& query);

/// This host's corosync.conf. Nothing if it is missing, invalid or the package's example.
std::optional<corosync_conf::ConfSection> cluster_conf_here();

/// The host name or address by which this host manages `node`.
std::string management_address(const std::string& node);

}  // namespace mainstay::cli

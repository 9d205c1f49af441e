// SPDX-License-Identifier: Apache-2.0
// The checks that apply before and after `cluster setup`: versions, names, clocks, ports and
// corosync's files. Each compares the facts of the nodes that have responded.
#pragma once

#include <set>

#include "core/operations/findings.h"
#include "core/operations/node_facts.h"

namespace mainstay::operations {

using Hosts = std::map<std::string, HostFacts>;  ///< by node name

struct CorosyncLink {
  int number = 0;
  int port = 0;
  Options addresses = {};  ///< by node name; a value may be a host name
};
using CorosyncLinks = std::vector<CorosyncLink>;

Findings check_versions(const Hosts& hosts);
Findings check_names(const Hosts& hosts, const CorosyncLinks& links);

/// `sent_ms` and `received_ms` are the local wall clock before and after the query. Only a
/// difference that the duration of the query cannot explain is reported.
Findings check_clocks(const Hosts& hosts, std::int64_t sent_ms, std::int64_t received_ms);

/// The links with the numeric address that each node would bind. A node that has none is left out.
CorosyncLinks bound_links(const Hosts& hosts, CorosyncLinks links);

/// `links` is the result of bound_links(), and `received` has the paths that work.
Findings check_ports(const CorosyncLinks& links, const std::set<Path>& received);

/// Ports of `links` that another program occupies.
Findings check_free_ports(const Hosts& hosts, const CorosyncLinks& links);

/// `members` are the hosts that corosync.conf lists. `reference` is preferred if versions tie.
Findings check_corosync_files(const Hosts& members, const std::string& reference, bool needs_key);

/// Members that do not start the cluster at boot. `acts_alone`: a node that boots without contact
/// to the others would fence them.
Findings check_start_at_boot(const Hosts& members, bool acts_alone);

/// Whether all members have the same secret for remote nodes. `reference` breaks a tie.
Findings check_remote_secret(const Hosts& members, const std::string& reference);

}  // namespace mainstay::operations

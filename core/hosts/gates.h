// SPDX-License-Identifier: Apache-2.0
// The gates of other hosts, and this one's key: by mainstay-tls, where it takes OpenSSL.
#pragma once

#include <functional>
#include <vector>

#include "core/api/transport/host_request.h"
#include "core/base/words.h"
#include "core/hosts/procedure.h"
#include "core/report/status/status_view.h"

namespace mainstay::cli {

/// The digest of a key of this host (core/api/transport/host_key.h), which is made if there is
/// none.
Result<std::string> own_key(const char* file = "host.pem");

/// Whether the text has a private key and its certificate.
Status check_certificate(const std::string& pem);

/// Sends the requests concurrently. The responses are in the order of the requests. `meanwhile` is
/// called exactly once, while the requests are under way.
std::vector<api::HostResponse> query_api_servers(
    const std::vector<api::HostRequest>& requests, const api::HostTimeouts& timeout = {},
    const std::function<void()>& meanwhile = [] {});

/// They no longer manage this host, nor those of `cluster` that it reaches by their gates. The
/// program's exit code.
int forget_gates(const Strings& hosts, const Strings& cluster);

/// The known hosts, reduced to `nodes`. Nothing if a node is unknown: then they are reached by ssh.
std::optional<HostFile> known_hosts_file(const Strings& nodes);

/// Adds the nodes to each other's known hosts. No existing entry changes. Failures are warnings.
void share_known_hosts(const Strings& nodes);

/// For a host that is let go and may have kept it.
void warn_of_corosync_key(const std::string& host);

/// Whose gates answer, and let this host manage them; in the order of the hosts. Errors: this
/// host's key or its list of hosts cannot be read.
Result<std::vector<report::GateState>> gate_states(const Strings& hosts,
                                                   const api::HostTimeouts& timeout);

/// Those of the cluster, for `status`, within a second; unless `thoroughly`, a known host is online
/// if its gate takes a connection. Nothing where no hosts are known, or for who may not read which
/// ones are.
std::vector<report::GateState> gate_states_soon(bool thoroughly);

}  // namespace mainstay::cli

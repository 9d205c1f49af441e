// SPDX-License-Identifier: Apache-2.0
// The cluster's secret on the cluster nodes, and the key and daemon on the hosts of remote and
// guest nodes. The functions print their progress.
#pragma once

#include <vector>

#include "core/cib_edit/remote_nodes.h"
#include "core/client/invocation.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

inline constexpr const char* kClusterSecretLabel = "pacemaker authkey";
inline constexpr const char* kNodeKeyLabel = "remote node key";
/// The same files, but a host refuses them if it has another key. Of two concurrent commands, only
/// one can then succeed.
inline constexpr const char* kFirstSecretLabel = "new pacemaker authkey";
inline constexpr const char* kFirstNodeKeyLabel = "new remote node key";

/// Errors: the kernel provides no random numbers.
Result<HostFile> new_cluster_secret();
/// Errors: Errc::not_found if this host has no secret; a read error.
Result<HostFile> cluster_secret_here();

/// False with -f, in a dry run, through the REST API, and for users other than root.
bool may_change_hosts(const Invocation& invocation);

/// Sends this node's secret to the cluster nodes that have none. Creates it if no node has one.
/// A different secret on another node is an error, unless `replaces` is set.
Status share_cluster_secret(const Invocation& invocation, bool replaces = false);
/// The same before a configuration change that requires the secret, if this node lacks it.
/// A failure is only a warning.
void provide_cluster_secret(const Invocation& invocation);

/// Installs the node's key on its host, and enables and starts mainstay-remoted. Requires the
/// secret. Errors: Errc::already_exists if the host is another node or, without --force, has
/// another key; Errc::unavailable if it cannot be set up now.
Status set_up_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node);

/// Stops and disables mainstay-remoted on the node's host, and deletes the node's key. A failure is
/// only a warning.
void tear_down_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node);

}  // namespace mainstay::cli

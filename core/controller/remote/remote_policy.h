// SPDX-License-Identifier: Apache-2.0
// Decisions about remote nodes: which partition may use one, where it listens, how long to wait for
// it and which of its reports are valid. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/controller/context/effect.h"
#include "core/controller/replica/replica.h"

namespace mainstay::controller {

/// Whether this partition may have sessions with remote nodes. The last nodes of a cluster that is
/// shutting down have no quorum, but must still stop the resources there.
bool controls_remotes(const Replica& replica, const model::View& view);

/// Whether this partition may have a session with that node. A guest belongs to the partition that
/// has its host. `controls`: see controls_remotes().
bool may_use(const Replica& replica, const RemoteNode& node, bool controls);

/// The address and key of one of RemoteNodes::all().
OpenLink link_to(const Replica& replica, const std::string& name, std::uint64_t link);

/// The time between two checks of a node that is down: its reconnect_interval.
Duration knock_interval(const RemoteNode& node);

/// How many members try to reach the node before `member` does.
int rank_of(const Replica& replica, const std::string& name, const std::string& member);

/// How long a search may take before the node is lost or absent; none: there is no limit.
std::optional<Duration> search_timeout(const Replica& replica, const std::string& name,
                                       bool controls);

/// A report of that node in the form in which the cluster applies it. None if the node may not send
/// it: it concerns another node, or has text that does not belong in the CIB.
std::optional<Message> checked_report(const Replica& replica, const std::string& name,
                                      const std::string& envelope);

/// Whether a remote node may use this text as the name of a resource, action or agent.
bool is_plain_name(const std::string& text);

/// For `status`: the nodes that have no session, or none with their connection's node.
std::vector<std::string> remote_notices(const Replica& replica);

}  // namespace mainstay::controller

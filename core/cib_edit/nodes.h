// SPDX-License-Identifier: Apache-2.0
// Nodes that leave the cluster for good; remote and guest nodes, which are resources.
#pragma once

#include "core/base/time.h"
#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/remote_nodes.h"

namespace mainstay::cib_edit {

/// Takes a node out of <nodes>, with what happened on it. Nothing to change if it is not there.
/// Warns if resources may still be active on it.
CibChange forget_node(const cib::Document& cib, const std::string& name);

/// Errors: Errc::conflict if resources would stay active on the node after its removal, because it
/// is offline or they are unmanaged. The cluster would then start them a second time.
Status check_node_removal(const cib::Document& cib, const std::string& name, LocalTime now);

/// "NODE [ADDRESS] [NAME=VALUE]… [op …] [meta …]" as the words of `resource create`.
Result<Strings> remote_node_as_resource(const cib::Document& cib, const Strings& args,
                                        const std::string& default_address);

/// "NODE RESOURCE [NAME=VALUE]…".
Result<CibChange> add_guest_node(const cib::Document& cib, const Strings& args,
                                 const std::string& default_address);
/// Deletes the connection of a remote node, or the options of a guest node, and the node's entry.
Result<CibChange> remove_remote_node(const cib::Document& cib, const RemoteNode& node);

/// Replaces a node's name in location constraints, rules on #uname, fencing levels and the
/// parameters of fence devices. Warns of the references that it cannot update.
CibChange rename_node_references(const cib::Document& cib, const std::string& before,
                                 const std::string& after);

}  // namespace mainstay::cib_edit

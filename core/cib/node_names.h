// SPDX-License-Identifier: Apache-2.0
// A CIB from elsewhere may have other names or IDs for the cluster's nodes. A node is identified by
// its nodeid, and gets the name that the cluster has for it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/cib/document.h"
#include "core/model/view.h"

namespace mainstay::cib {

/// The permanent node attribute in which mainstayd records the timeout of the node's watchdog.
inline constexpr std::string_view kRecordedWatchdog = "mainstay-watchdog-timeout";

/// The name that <nodes> has for a nodeid; empty: none.
std::string name_of_node(const Document& document, std::uint32_t id);

/// The change that lists the given nodes in <nodes> with their own ID and name, as Pacemaker does
/// when they join. A node keeps its settings (standby, attributes). Constraints and fencing levels
/// that use its former name get the new one. Empty if nothing must be corrected.
Change correct_nodes(const Document& document, const std::vector<model::Node>& nodes);

/// A sentence for each given host that shares its name with a remote or guest node. One would run
/// the actions of the other, and only an administrator can decide which to rename.
std::vector<std::string> clashing_names(const Document& document,
                                        const std::vector<model::Member>& hosts);

/// Which of them the configuration lists under another name, as sentences.
std::vector<std::string> other_names(const Document& document,
                                     const std::vector<model::Member>& hosts);

/// Both.
std::vector<std::string> node_conflicts(const Document& document,
                                        const std::vector<model::Member>& hosts);

}  // namespace mainstay::cib

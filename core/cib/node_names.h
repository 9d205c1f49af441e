// SPDX-License-Identifier: Apache-2.0
// A CIB from elsewhere may call the cluster's hosts otherwise, or count them otherwise. A node is
// its nodeid, with the name that the cluster knows for it.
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

/// What makes <nodes> list the given nodes under their own id and name, as Pacemaker does when they
/// join; what was set for a node (standby, attributes) stays with it, and constraints and fencing
/// levels that use the name that <nodes> had for it use the new one. Empty: nothing to correct.
Change correct_nodes(const Document& document, const std::vector<model::Node>& nodes);

/// Which of the given hosts share their name with a remote or guest node, as sentences: what is
/// meant for the one would be done by the other, and only people can tell which is to be renamed.
std::vector<std::string> clashing_names(const Document& document,
                                        const std::vector<model::Member>& hosts);

/// Which of them the configuration lists under another name, as sentences.
std::vector<std::string> other_names(const Document& document,
                                     const std::vector<model::Member>& hosts);

/// Both.
std::vector<std::string> node_conflicts(const Document& document,
                                        const std::vector<model::Member>& hosts);

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
// The nodes of a corosync.conf, and the links between them.
#pragma once

#include <string>
#include <vector>

#include "core/corosync_conf/conf_section.h"

namespace mainstay::corosync_conf {

/// A node more, which gets an id of its own. Errors: its name or an address is taken; the nodes
/// have another number of addresses; Errc::unsupported without a nodelist.
Status add_node(ConfSection& conf, const std::string& name, const Strings& addresses);
/// Errors: there is no such node, or would be none.
Status remove_nodes(ConfSection& conf, const Strings& names);

/// Its ID and addresses stay. Errors: there is no such node; the new name is invalid or taken.
Status rename_node(ConfSection& conf, const std::string& before, const std::string& after);
/// Errors: the name is invalid.
Status rename_cluster(ConfSection& conf, const std::string& name);

/// The address of a `node` section on the link with the lowest number; empty if it has none.
std::string first_address(const ConfSection& node);
/// The links that nodes have addresses for, by their number, and the nodes' addresses there.
std::vector<int> links_of(const ConfSection& conf);
Options addresses_at(const ConfSection& conf, int link);
Options link_options(const ConfSection& conf, int link);
/// An empty value removes the option.
void put_link_options(ConfSection& conf, int link, const Options& options);
/// Errors: the transport is not knet, and so has only one link.
Status check_links(const ConfSection& conf);

/// `args`: "NODE=ADDRESS… [options NAME=VALUE…]". Errors: a node without an address or that is not
/// there, an address that is taken, an unknown option.
Status add_link(ConfSection& conf, const Strings& args);
Status update_link(ConfSection& conf, const std::string& link, const Strings& args);
/// Errors: a link does not exist, or none would remain.
Status remove_links(ConfSection& conf, const Strings& links);

/// After a change of nodes or quorum: two nodes alone must get on without each other; a device, or
/// a tie breaker, decides for them.
void settle_two_node(ConfSection& conf);

}  // namespace mainstay::corosync_conf

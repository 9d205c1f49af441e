// SPDX-License-Identifier: Apache-2.0
// The identity of a node: its nodeid, with the name that Pacemaker finds for it. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/view.h"

namespace mainstay::membership {

/// A node as corosync.conf lists it.
struct ListedNode {
  std::uint32_t id = 0;
  std::string name;     ///< often not given
  std::string address;  ///< ring0_addr: an address or a host name
  std::uint32_t votes = 1;
};

/// Each by its name, else by its address if that is a host name. The name is empty if only the host
/// itself can supply it. That includes a name that several nodes have, because all would run the
/// actions of one.
std::vector<model::Node> identities(const std::vector<ListedNode>& nodes);

/// The name of a host for which identities() has none: `uname -n`, which several hosts may have.
/// `former` is the name of this ID in the stored configuration. It is kept if it is an address that
/// constraints use, or if it distinguished the host from others.
std::string own_name(std::uint32_t id, const std::string& host_name, const std::string& former,
                     const std::vector<model::Node>& configured);

}  // namespace mainstay::membership

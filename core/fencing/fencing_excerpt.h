// SPDX-License-Identifier: Apache-2.0
// Reduces a CIB to the part that decides how one node is fenced. Each step of a fencing operation
// reads that part in the daemon's event loop.
#pragma once

#include <string>

#include <pugixml.hpp>

namespace mainstay::fencing {

/// Copies the options, the cluster nodes, the target, its connection and the fence devices, with
/// their locations and history, into the empty document `into`. Returns the new <cib> element.
/// Returns `cib` itself if other resources can matter, for example for priority-fencing-delay.
pugi::xml_node fencing_excerpt(pugi::xml_node cib, const std::string& target,
                               pugi::xml_document& into);

}  // namespace mainstay::fencing

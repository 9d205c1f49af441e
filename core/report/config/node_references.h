// SPDX-License-Identifier: Apache-2.0
// The parts of a configuration that still name a removed node.
#pragma once

#include <optional>
#include <string>

#include "core/cib/document.h"

namespace mainstay::report {

/// Lists the fence devices, fencing levels and location constraints that name the node, each with
/// the command that removes them. Returns nothing if there are none.
std::optional<std::string> node_references_warning(const cib::Document& cib,
                                                   const std::string& node);

/// A warning if fencing is enabled, but no device could fence `node`, which the CIB need not list
/// yet.
std::optional<std::string> new_node_warning(cib::Document cib, const std::string& node,
                                            LocalTime now);

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
// The access of a remote or guest node that has no ACL role: what resource agents need there.
#pragma once

#include <functional>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

/// Calls `mark` for each element of `cib` at which the node's right to write begins or ends.
/// `present` is the cluster's CIB, and `cib` is its root or that of a changed copy.
void mark_writable_by_remote(const Document& present, const pugi::xml_node& cib,
                             const std::string& node,
                             const std::function<void(pugi::xml_node, bool is_writable)>& mark);

/// Whether the success of the change would show a value that is masked for the node.
bool tests_masked_values(const Change& change);

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
// With shutdown-lock, the status section keeps resources for a node that was stopped. That node
// cannot report its locks when the cluster loses its status.
#pragma once

#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

/// The locks of all nodes, as XML. Empty if there is none.
std::string shutdown_locks_text(const Document& document);
/// Adds those of the nodes that have a node_state. Any other node is fenced, which ends its locks.
void restore_shutdown_locks(Document& document, const std::string& text);
/// For a node that was fenced. Its resources may then start elsewhere.
void end_shutdown_locks(Document& document, const std::string& node);

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
// Constraints of sets of resources, and what becomes of constraints when resources go.
#pragma once

#include <functional>

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

/// "A B [sequential=…] [require-all=…] [action=…] [role=…] [set C D …]… [setoptions NAME=VALUE…]".
/// `tag`: "rsc_order", "rsc_colocation" or "rsc_ticket".
Result<CibChange> add_resource_sets(const cib::Document& cib, const char* tag, const Strings& args,
                                    bool force);

/// Removes resources from the given constraints, or from all. Also removes empty sets, and
/// constraints without sets. Adds a message for each removal.
void release_constraints(CibChange& change, const cib::Document& cib, const Strings& resources,
                         const std::function<bool(const pugi::xml_node&)>& is_meant = nullptr);

}  // namespace mainstay::cib_edit

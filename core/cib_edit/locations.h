// SPDX-License-Identifier: Apache-2.0
// Location constraints. A resource is named by its id, or several by "regexp%D[0-9]".
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// "VIP prefers node1=50 node2", "Web avoids node2".
Result<CibChange> add_location(const cib::Document& cib, const Strings& args, bool force);

/// "ID VIP node1 50 [resource-discovery=always|never|exclusive]".
Result<CibChange> add_location_with_id(const cib::Document& cib, const Strings& args, bool force);

/// "VIP rule [id=…] [constraint-id=…] [role=…] [resource-discovery=…] [score=…|score-attribute=…]
/// EXPRESSION".
Result<CibChange> add_location_rule(const cib::Document& cib, const Strings& args, bool force);

/// "CONSTRAINT [id=…] [role=…] [score=…|score-attribute=…] EXPRESSION": one more rule.
Result<CibChange> add_rule_to_location(const cib::Document& cib, const Strings& args);

}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
// The orderings of a single constraint, for the search for contradictions.
#pragma once

#include "core/model/constraints.h"

namespace mainstay::scheduler {

struct Plan;

void add_constraint_ordering(Plan& plan, const model::OrderingConstraint& constraint);

}  // namespace mainstay::scheduler

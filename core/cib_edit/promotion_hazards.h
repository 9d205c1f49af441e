// SPDX-License-Identifier: Apache-2.0
// Settings with which the scheduler, like Pacemaker's, can mishandle a promotable clone.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// Whether the resource is a promotable clone, or is in one.
bool is_in_promotable_clone(const pugi::xml_node& resource);

/// A sentence with a remedy for each such setting. It evaluates no rules and no resource sets.
Strings promotion_hazards(const cib::Document& cib);

}  // namespace mainstay::cib_edit

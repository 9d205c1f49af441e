// SPDX-License-Identifier: Apache-2.0
// Settings with which the scheduler, like Pacemaker's, can mishandle a promotable clone.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// A sentence with a remedy for each such setting. It evaluates no resource sets.
Strings promotion_hazards(const cib::Document& cib);

}  // namespace mainstay::cib_edit

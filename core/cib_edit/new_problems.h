// SPDX-License-Identifier: Apache-2.0
// The problems that a change would introduce.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// Sentences about orderings that would contradict each other, or a group.
Strings new_contradictions(const cib::Document& cib, const cib::Change& change);

/// Sentences about addresses that would be another resource's, too.
Strings newly_shared_addresses(const cib::Document& cib, const cib::Change& change);

}  // namespace mainstay::cib_edit

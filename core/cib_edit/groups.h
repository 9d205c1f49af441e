// SPDX-License-Identifier: Apache-2.0
// Which resources are in which group.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// Puts resources at the end of a group (or beside `before`/`after`), made if need be.
Result<CibChange> add_to_group(const cib::Document& cib, const std::string& group,
                               const Strings& ids, const std::string& before,
                               const std::string& after);
Result<CibChange> remove_from_group(const cib::Document& cib, const std::string& group,
                                    const Strings& ids);

}  // namespace mainstay::cib_edit

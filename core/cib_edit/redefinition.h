// SPDX-License-Identifier: Apache-2.0
// Gives a constraint, an operation or a fencing level a new definition in one change.
#pragma once

#include <functional>
#include <string>

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// Replaces the element `id` with the one that `create` would add to a CIB without it. The element
/// keeps its ID and its position, and no other element changes.
/// Errors: those of `create`, and Errc::not_found if no element with this tag has the ID.
Result<CibChange> redefine(const cib::Document& cib, const std::string& tag, const std::string& id,
                           const std::function<Result<CibChange>(const cib::Document&)>& create);

}  // namespace mainstay::cib_edit

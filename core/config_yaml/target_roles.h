// SPDX-License-Identifier: Apache-2.0
// Disables many primitives for `apply` with one change, in linear time, and restores them.
#pragma once

#include <map>
#include <string>

#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/cib_edit/procedure_marks.h"

namespace mainstay::config_yaml {

using PauseStates = std::map<std::string, cib_edit::PauseState>;  ///< by the ID of a primitive

struct RoleChange {
  cib::Change edits;
  PauseStates previous;
};

/// See cib_edit::paused() and resumed(). Unknown IDs are skipped. `may_be_partial`: see
/// edits_between().
RoleChange pause_primitives(const cib::Document& cib, const Strings& ids, const char* procedure,
                            bool may_be_partial);
cib::Change resume_primitives(const cib::Document& cib, const PauseStates& previous,
                              bool may_be_partial);

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
// Disables many primitives with one change, in linear time, and restores them.
#pragma once

#include "core/base/words.h"
#include "core/cib/document.h"

namespace mainstay::config_yaml {

struct RoleChange {
  cib::Change edits;
  Options previous;  ///< the argument that undoes the edits
};

/// `roles` maps the ID of a primitive to its new target-role. An empty role removes the attribute.
/// Unknown IDs are skipped. `may_be_partial`: see edits_between().
RoleChange set_target_roles(const cib::Document& cib, const Options& roles, bool may_be_partial);

}  // namespace mainstay::config_yaml

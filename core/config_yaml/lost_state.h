// SPDX-License-Identifier: Apache-2.0
// Run-time state that a file would remove from resources without mentioning it.
#pragma once

#include "core/base/words.h"
#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// One sentence for each maintenance mode, target role or ban of a group or clone that no longer
/// applies to a remaining member, for example after a rename. `target` is a result of merge().
Strings lost_state(const Element& target);

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
// The edits that turn one configuration into another.
#pragma once

#include "core/cib/document.h"
#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// Empty if the trees are equal. `may_be_partial`: ACLs may hide parts of the cluster's
/// configuration from `current`. The daemon then refuses edits that would remove such a part.
cib::Change edits_between(const Element& current, const Element& target, bool may_be_partial);

}  // namespace mainstay::config_yaml

// SPDX-License-Identifier: Apache-2.0
// Socket, timer and path units that start a systemd resource without the cluster.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// A warning for each of `triggers`, the TriggeredBy units of `unit`, that is not a resource
/// itself.
Strings unmanaged_triggers(const cib::Document& cib, const std::string& unit,
                           const Strings& triggers);

}  // namespace mainstay::cib_edit

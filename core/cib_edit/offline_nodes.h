// SPDX-License-Identifier: Apache-2.0
// Resources that the history shows as possibly active. For an offline node that history is the only
// evidence, because no probe can restore it, so commands must not erase it.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// The resources that may be active on `node` if it is offline; empty if it is online or unknown.
Strings active_while_offline(const cib::Document& cib, const std::string& node);

/// "node1 is offline and 'VIP' may still be active there".
std::string offline_active_text(const std::string& node, const Strings& resources);

/// The sentence that explains how to prove that an offline node runs nothing.
std::string offline_active_remedy(const std::string& node);

}  // namespace mainstay::cib_edit

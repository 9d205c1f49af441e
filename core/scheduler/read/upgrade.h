// SPDX-License-Identifier: Apache-2.0
// A configuration of an older schema as today's words say it. Private to this folder.
#pragma once

#include <pugixml.hpp>

namespace mainstay::scheduler {

/// The <configuration> as Pacemaker's upgrades leave it: what stands in `cib`, which is not
/// changed, or a copy in `into`.
pugi::xml_node upgraded_configuration(pugi::xml_node cib, pugi::xml_document& into);

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
// The settings of a CIB from before Pacemaker 2.0.
#pragma once

#include <pugixml.hpp>

namespace mainstay::cib {

/// Whether the schema is that old: "pacemaker-2.10", "transitional-0.6". One without a version is
/// new.
bool has_older_names(pugi::xml_node cib);

/// Gives the settings their present names and places.
void translate_older_names(pugi::xml_node configuration);

}  // namespace mainstay::cib

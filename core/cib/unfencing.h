// SPDX-License-Identifier: Apache-2.0
// Whether a configuration uses fabric fencing.
#pragma once

#include "core/cib/settings.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// Whether a resource below that element provides or requires unfencing, under whatever rule.
bool mentions_unfencing(const pugi::xml_node& section);

/// The same for a whole cluster with fencing. Its fenced nodes may still be running.
bool uses_unfencing(const Settings& settings);

}  // namespace mainstay::cib

// SPDX-License-Identifier: Apache-2.0
// The systemd units that would start a second copy of a resource.
#pragma once

#include <string>

#include "core/base/words.h"
#include "core/cib/settings.h"
#include "core/model/managed_unit.h"

namespace mainstay::cib {

/// The units that start the same service as the primitive. `definition` has the agent: it is the
/// primitive or its template.
Strings units_of(const Settings& settings, const pugi::xml_node& primitive,
                 const pugi::xml_node& definition);

/// Those of all resources, except for the resources in bundles and those with guard-unit=false.
model::ManagedUnits managed_units(const Settings& settings);

/// Those of `all` that concern the node. A node on which the cluster does not look for a resource
/// may use the unit for its own purpose.
model::ManagedUnits units_on(const Settings& settings, const model::ManagedUnits& all,
                             const std::string& node);

}  // namespace mainstay::cib

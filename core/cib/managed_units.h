// SPDX-License-Identifier: Apache-2.0
// The systemd units that would start a second copy of a resource.
#pragma once

#include <string>

#include "core/cib/settings.h"
#include "core/model/managed_unit.h"

namespace mainstay::cib {

/// Those of all resources, except for the resources in bundles and those with guard-unit=false.
model::ManagedUnits managed_units(const Settings& settings);

/// Those of `all` that concern the node. A node on which the cluster does not look for a resource
/// may use the unit for its own purpose.
model::ManagedUnits units_on(const Settings& settings, const model::ManagedUnits& all,
                             const std::string& node);

}  // namespace mainstay::cib

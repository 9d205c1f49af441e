// SPDX-License-Identifier: Apache-2.0
// A probe on the target of a live migration misses the resource if the migration ends after it.
#pragma once

#include <set>
#include <string>

#include "core/cib/document.h"
#include "core/controller/transition/transition.h"
#include "core/controller/wire/migrations.h"

namespace mainstay::controller {

/// Makes each such probe wait until the source has probed the resource, is fenced or has lost its
/// container. The probe is blocked if the source is unreachable and the transition does not change
/// that. Nothing can be done on the `lost` nodes.
void order_after_migration_sources(Transition& transition, const cib::Document& document,
                                   const Migrations& migrations, const std::set<std::string>& lost);

}  // namespace mainstay::controller

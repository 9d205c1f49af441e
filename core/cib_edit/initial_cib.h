// SPDX-License-Identifier: Apache-2.0
// The configuration with which `cluster setup` starts a new cluster.
#pragma once

#include "core/cib/document.h"

namespace mainstay::cib_edit {

/// The set of resource defaults in that configuration. Enterprise Linux uses the same ID.
inline constexpr const char* kInitialDefaultsId = "build-resource-defaults";

/// An empty CIB with resource-stickiness=1. Its set has the lowest score, so every set that is
/// added later overrides it. Its version is 0.0.0, so every real configuration is newer.
cib::Document initial_cib();

}  // namespace mainstay::cib_edit

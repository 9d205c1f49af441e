// SPDX-License-Identifier: Apache-2.0
// Makes a change conditional on the configuration that the client has seen.
#pragma once

#include "core/cib/document.h"

namespace mainstay::cib {

/// Put into a change, it has all copies refuse that (Errc::conflict) where the configuration has
/// been changed since `seen`. What the status counts makes no difference.
Edit unchanged_since(const Version& seen);
/// Whether it is such a demand, which changes nothing.
bool is_unchanged_since(const Edit& edit);

}  // namespace mainstay::cib

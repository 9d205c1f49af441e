// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cib/document.h"

namespace mainstay::cib {

/// Whether a fence device provides unfencing, or a resource requires it. A fenced node of such a
/// cluster may still be running.
bool uses_unfencing(const Document& document);

}  // namespace mainstay::cib

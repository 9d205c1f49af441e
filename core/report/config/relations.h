// SPDX-License-Identifier: Apache-2.0
// `resource relations`: what a resource waits for and what waits for it, as the tree that pcs
// prints.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// By orderings, and by the groups, clones and bundles around. `full`: with the constraints' ids
/// and the resources' kinds. Errors: there is no such resource.
Result<std::string> relations_text(const cib::Document& cib, const std::string& resource,
                                   bool full);

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
// Pacemaker's patches (format 2), in which clients such as pcs send their changes to a copy of the
// CIB.
#pragma once

#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

/// <diff format="2">…: what leads from one CIB to the other; empty where nothing does. Equal
/// versions are left out: such a patch fits whatever has the elements that it names.
std::string patch_between(const Document& before, const Document& after);

/// The patched document. Errors: Errc::invalid_input if the text is not a patch; Errc::conflict if
/// it was made for another version or for missing elements.
Result<Document> patched(Document document, const std::string& patch);

}  // namespace mainstay::cib

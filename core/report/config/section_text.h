// SPDX-License-Identifier: Apache-2.0
// Tags, ACLs and alerts as text in the layout of pcs.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// Of all tags where none is named.
Result<std::string> tag_text(const cib::Document& cib, const Strings& ids);
std::string acl_text(const cib::Document& cib);
std::string alert_text(const cib::Document& cib);

}  // namespace mainstay::report

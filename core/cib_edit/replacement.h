// SPDX-License-Identifier: Apache-2.0
// XML that replaces the configuration, or one section of it.
#pragma once

#include <string>

#include "core/cib/document.h"

namespace mainstay::cib_edit {

/// Checks that `xml`, a <cib> or a <configuration>, contains the section `scope`. An empty scope
/// and "configuration" require every mandatory section. Document::parse() adds missing sections,
/// so without this check an absent section would erase the live one.
/// Errors: Errc::not_found, naming `source` and the section. XML that is malformed or has another
/// root element passes, because the parser reports those faults with their position.
Status require_sections(const std::string& xml, const std::string& source,
                        const std::string& scope = {});

/// Document::parse() for a replacement. Errors: those of the parser and of require_sections().
Result<cib::Document> parse_replacement(const std::string& xml, const std::string& source,
                                        const std::string& scope = {});

}  // namespace mainstay::cib_edit

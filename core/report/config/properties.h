// SPDX-License-Identifier: Apache-2.0
// `property config`, `defaults` and `describe`.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// Whether defaults are shown, of what is not set, or they alone.
enum class DefaultValues { no, too, alone };

/// " stonith-enabled: false" under "Cluster Properties:", for the named ones or all; by the names
/// that pcs has. `facts` describe the running cluster, and take the place of values in the CIB.
std::string property_text(const cib::Document& cib, const Strings& names,
                          DefaultValues defaults = DefaultValues::no, const Options& facts = {});

/// Of the named ones, or of all. Errors: one that is not known.
Result<std::string> property_defaults_text(const Strings& names);
Result<std::string> property_descriptions_text(const Strings& names);
Result<std::string> property_descriptions_json(const Strings& names);
/// The same with the keys of pcs.
Result<std::string> property_metadata_json(const Strings& names);

}  // namespace mainstay::report

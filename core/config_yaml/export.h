// SPDX-License-Identifier: Apache-2.0
// Converts a configuration to the file format. Secrets become references.
#pragma once

#include <string>

#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/config_yaml/element.h"
#include "core/config_yaml/value.h"

namespace mainstay::config_yaml {

enum class View : std::uint8_t {
  configuration,
  with_state,  ///< also the run-time state and all nodes
  difference,  ///< like `configuration`, with stars for secrets
};

struct Export {
  Value document;
  Strings omitted_state;  ///< the names of the run-time state that the document lacks
  Strings warnings;       ///< one for each element or attribute that the format cannot express
};

/// Applying the result to `cib` changes nothing. `restricted_user` is set if `cib` is only the
/// part that this user may read. With `shows_values`, only the known secrets become references.
Export export_configuration(const cib::Document& cib, View view,
                            const std::string& restricted_user = {}, bool shows_values = false);

/// The file. It repeats the warnings as comments.
std::string yaml_text(const Export& exported);

/// One element that has a kind, without the name that is its key.
Value value_of(const Element& element, View view);
/// The same without the element's children, and always as a map.
Value attributes_of(const Element& element, View view);

}  // namespace mainstay::config_yaml

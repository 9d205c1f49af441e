// SPDX-License-Identifier: Apache-2.0
#include "core/cib/unfencing.h"

#include <pugixml.hpp>

#include "core/cib/query.h"
#include "core/cib/tree.h"

namespace mainstay::cib {

bool uses_unfencing(const Document& document) {
  const auto names_unfencing = [](const pugi::xml_node& pair) {
    const std::string_view name = value_of(pair, "name");
    return (name == "provides" || name == "requires") && value_of(pair, "value") == "unfencing";
  };
  return is_fencing_enabled(document) &&
         document.root().child("configuration").find_node(names_unfencing);
}

}  // namespace mainstay::cib

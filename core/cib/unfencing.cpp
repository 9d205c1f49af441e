// SPDX-License-Identifier: Apache-2.0
#include "core/cib/unfencing.h"

#include <pugixml.hpp>

#include "core/cib/tree.h"

namespace mainstay::cib {

bool mentions_unfencing(const pugi::xml_node& section) {
  return static_cast<bool>(section.find_node([](const pugi::xml_node& pair) {
    const std::string_view name = value_of(pair, "name");
    return (name == "provides" || name == "requires") && value_of(pair, "value") == "unfencing" &&
           pair.parent().name() == std::string_view("meta_attributes");
  }));
}

bool uses_unfencing(const Settings& settings) {
  return settings.cluster().fencing_enabled &&
         mentions_unfencing(settings.document().root().child("configuration"));
}

}  // namespace mainstay::cib

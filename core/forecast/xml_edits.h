// SPDX-License-Identifier: Apache-2.0
// Edits of a forecast's own copy of the CIB. They are not validated.
#pragma once

#include <string>

#include <pugixml.hpp>

namespace mainstay::forecast {

inline void set_attribute(pugi::xml_node element, const char* name, const std::string& value) {
  if (!element.attribute(name)) {
    element.append_attribute(name);
  }
  element.attribute(name) = value.c_str();
}

/// The first child with that name, which is appended if necessary.
inline pugi::xml_node child_of(pugi::xml_node parent, const char* name) {
  const pugi::xml_node found = parent.child(name);
  return found ? found : parent.append_child(name);
}

/// The pair with that name, which is appended if necessary.
inline pugi::xml_node pair_in(pugi::xml_node block, const std::string& name) {
  pugi::xml_node pair = block.find_child_by_attribute("nvpair", "name", name.c_str());
  if (!pair) {
    pair = block.append_child("nvpair");
    set_attribute(pair, "id", "plan-" + name);
    set_attribute(pair, "name", name);
  }
  return pair;
}

inline void set_pair(pugi::xml_node block, const std::string& name, const std::string& value) {
  set_attribute(pair_in(block, name), "value", value);
}

}  // namespace mainstay::forecast

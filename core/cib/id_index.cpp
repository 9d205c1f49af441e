// SPDX-License-Identifier: Apache-2.0
#include "core/cib/id_index.h"

#include <algorithm>
#include <string_view>

namespace mainstay::cib {

const std::vector<pugi::xml_node>* IdIndex::candidates(const std::string& id) {
  if (!is_built()) {
    ++searches_;
    inserted(root_);
  }
  return is_built() && !id.empty() ? &elements_[id] : nullptr;
}

pugi::xml_node IdIndex::child(const pugi::xml_node& parent, const char* name,
                              const std::string& id) {
  const auto is_wanted = [&](const pugi::xml_node& each) {
    return id == each.attribute("id").value() && each.parent() == parent &&
           (name == nullptr || std::string_view(name) == each.name());
  };
  const std::vector<pugi::xml_node>* known = candidates(id);
  if (known == nullptr || std::ranges::count_if(*known, is_wanted) > 1) {
    return parent.find_child(is_wanted);
  }
  const auto found = std::ranges::find_if(*known, is_wanted);
  return found == known->end() ? pugi::xml_node() : *found;
}

void IdIndex::inserted(const pugi::xml_node& element) {
  if (!is_built()) {
    return;
  }
  if (const pugi::xml_attribute id = element.attribute("id")) {
    elements_[id.value()].push_back(element);
  }
  for (const pugi::xml_node& each : element.children()) {
    inserted(each);
  }
}

void IdIndex::changed(const pugi::xml_node& element) {
  if (is_built()) {
    std::vector<pugi::xml_node>& known = elements_[element.attribute("id").value()];
    if (std::ranges::count(known, element) == 0) {
      known.push_back(element);
    }
  }
}

}  // namespace mainstay::cib

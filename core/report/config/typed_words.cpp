// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/typed_words.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/printable.h"

namespace mainstay::report {

std::string typed_attributes(const pugi::xml_node& element,
                             std::initializer_list<std::string_view> without) {
  std::string text;
  for (const pugi::xml_attribute& attribute : element.attributes()) {
    if (!std::ranges::contains(without, attribute.name())) {
      text += " " + typed(formatted("{}={}", attribute.name(), attribute.value()));
    }
  }
  return text;
}

std::string typed_pairs(const pugi::xml_node& owner, const char* set_tag) {
  std::string text;
  for (const pugi::xml_node set : owner.children(set_tag)) {
    for (const pugi::xml_node pair : set.children("nvpair")) {
      text += " " + typed(formatted("{}={}", pair.attribute("name").value(),
                                    pair.attribute("value").value()));
    }
  }
  return text;
}

std::string omission(const std::string& subject, std::string_view feature) {
  return "# " +
         printable(formatted("cannot export {} as a command: it uses '{}'", subject, feature)) +
         "\n";
}

std::string typed_part(const std::string& keyword, const std::string& pairs) {
  return pairs.empty() ? pairs : " \\\n  " + (keyword.empty() ? pairs.substr(1) : keyword + pairs);
}

}  // namespace mainstay::report

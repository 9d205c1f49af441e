// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/typed_words.h"

#include <algorithm>
#include <cctype>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/shell_quote.h"

namespace mainstay::report {

std::string typed(const std::string& word) {
  const bool is_plain = !word.empty() && std::all_of(word.begin(), word.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view("-_./:=,%+@").find(static_cast<char>(c)) != std::string_view::npos;
  });
  return is_plain ? word : shell_quote(word);
}

std::string typed_attributes(const pugi::xml_node& element,
                             std::initializer_list<std::string_view> without) {
  std::string text;
  for (const pugi::xml_attribute& attribute : element.attributes()) {
    if (std::find(without.begin(), without.end(), attribute.name()) == without.end()) {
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

std::string typed_part(const std::string& keyword, const std::string& pairs) {
  return pairs.empty() ? pairs : " \\\n  " + (keyword.empty() ? pairs.substr(1) : keyword + pairs);
}

}  // namespace mainstay::report

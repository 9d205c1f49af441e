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

std::string typed_pairs(const Pairs& pairs) {
  std::string text;
  for (const auto& [name, value] : pairs) {
    text += " " + typed(formatted("{}={}", name, value));
  }
  return text;
}

PairPrinter::PairPrinter(const cib::Document& cib)
    : settings_(cib), references_(cib.root().child("configuration")) {}

Pairs PairPrinter::pairs(const pugi::xml_node& owner, const char* set_tag) {
  pugi::xml_document unconditional;
  for (const pugi::xml_node each : owner.children(set_tag)) {
    if (const pugi::xml_node set = references_.resolve(each); set.child("rule")) {
      omit(formatted("{} {}", set_tag, set.attribute("id").value()), "rule");
    } else {
      unconditional.append_copy(set);
    }
  }
  if (pugi::xml_node first = unconditional.find_child_by_attribute("id", "cib-bootstrap-options")) {
    first.remove_attribute("score");
    first.append_attribute("score") = "INFINITY";  // It precedes all other sets.
  }
  model::Values values = settings_.values_of(unconditional, set_tag);
  Pairs found;
  for (const pugi::xml_node set : unconditional.children()) {
    for (const pugi::xml_node pair : set.children("nvpair")) {
      const pugi::xml_attribute name = pair.attribute("name");
      const auto value =
          values.find((name ? name : references_.resolve(pair).attribute("name")).value());
      if (value != values.end()) {
        found.push_back(*value);
        values.erase(found.back().first);
      }
    }
  }
  return found;
}

std::string PairPrinter::words(const pugi::xml_node& owner, const char* set_tag) {
  return typed_pairs(pairs(owner, set_tag));
}

void PairPrinter::omit(const std::string& subject, std::string_view feature) {
  omissions_ += omission(subject, feature);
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

// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/rule_text.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/rule.h"

namespace mainstay::config_yaml {
namespace {

constexpr std::size_t kMaxRuleBytes = 4096;

void add_rule_parts(Element& element, const cib_edit::Rule& rule) {
  for (const auto& [name, value] : rule.attributes) {
    element.set(name, value);
  }
  if (!rule.inner.empty()) {
    element.append(rule.inner, rule.inner_attributes);
  }
  for (const cib_edit::Rule& part : rule.parts) {
    add_rule_parts(element.append(part.element), part);
  }
}

}  // namespace

Status add_expressions(Element& rule, const std::string& text) {
  if (text.size() > kMaxRuleBytes) {
    return fail(
        Errc::limit_exceeded,
        formatted("the rule is longer than {} bytes. Use the key 'expressions'", kMaxRuleBytes));
  }
  const auto parsed =
      cib_edit::parse_rule({text}, {.nodes = true, .agents = true, .operations = true});
  if (!parsed) {
    return parsed.error();
  }
  add_rule_parts(rule, *parsed);
  return Done{};
}

std::string lossless_rule_text(const Element& rule) {
  bool needs_ids = false;
  for_each_element(rule, [&](const Element& part) {
    needs_ids = needs_ids || (part.is_referenced && &part != &rule);
  });
  pugi::xml_document xml;
  xml.load_string(to_xml(rule).c_str());
  const std::string text = cib_edit::rule_text(xml.first_child());
  Element restored{.kind = rule.kind, .attributes = rule.attributes};
  restored.unset("boolean-op");
  return !needs_ids && add_expressions(restored, text) && fingerprint(restored) == fingerprint(rule)
             ? text
             : "";
}

}  // namespace mainstay::config_yaml

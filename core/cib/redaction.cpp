// SPDX-License-Identifier: Apache-2.0
#include "core/cib/redaction.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/harmless_values.h"
#include "core/base/secrets.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

void redact(pugi::xml_node element) {
  const std::string_view tag = element.name();
  pugi::xml_attribute content = element.attribute("value");
  if (tag == "nvpair" && holds_secret(element.attribute("name").value(), content.value())) {
    content = kHiddenSecret;
  } else if (tag == "recipient") {
    content = without_url_secrets(content.value()).c_str();
  }
}

}  // namespace

bool is_passed_to_agent(const pugi::xml_node& element, std::string_view attribute) {
  if (std::string_view(element.name()) != "nvpair") {
    return is_one_of(attribute, {"options", "run-command"});
  }
  const pugi::xml_node set = element.parent();
  return attribute == "value" && std::string_view(set.name()) == "instance_attributes" &&
         !is_one_of(set.parent().name(), {"node", "transient_attributes"});
}

std::vector<MaskedValue> mask_secrets(pugi::xml_node element) {
  std::vector<MaskedValue> masked;
  const bool is_pair = std::string_view(element.name()) == "nvpair";
  const pugi::xml_node owner = is_pair ? element.parent().parent() : element.parent();
  for (pugi::xml_attribute attribute : element.attributes()) {
    const bool is_value = std::string_view(attribute.name()) == "value";
    const std::string name =
        is_pair && is_value ? element.attribute("name").value() : attribute.name();
    const std::string value = attribute.value();
    if (is_value) {
      redact(element);
    }
    if (is_passed_to_agent(element, attribute.name()) && !is_harmless(name, value)) {
      attribute = kHiddenSecret;
    }
    if (value != attribute.value()) {
      masked.push_back(
          {formatted("{} of {} {}", name, owner.name(), owner.attribute("id").value()), value});
    }
  }
  return masked;
}

std::vector<MaskedValue> mask_for_report(pugi::xml_node root) {
  std::vector<MaskedValue> masked;
  root.find_node([&masked](pugi::xml_node element) {
    masked.append_range(mask_secrets(element));
    return false;
  });
  return masked;
}

}  // namespace mainstay::cib

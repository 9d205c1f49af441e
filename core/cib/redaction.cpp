// SPDX-License-Identifier: Apache-2.0
#include "core/cib/redaction.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/secrets.h"

namespace mainstay::cib {

void redact(pugi::xml_node element) {
  const std::string_view tag = element.name();
  pugi::xml_attribute content = element.attribute("value");
  if (tag == "nvpair" && holds_secret(element.attribute("name").value(), content.value())) {
    content = kHiddenSecret;
  } else if (tag == "recipient") {
    content = without_url_secrets(content.value()).c_str();
  }
}

}  // namespace mainstay::cib

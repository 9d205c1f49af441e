// SPDX-License-Identifier: Apache-2.0
#include "core/cib/digest.h"

#include <array>
#include <cstdint>

#include "core/base/hashes.h"
#include "core/base/xml_escape.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kTimeout = "CRM_meta_timeout";

bool is_left_out(std::string_view name) {
  return name.rfind("CRM_meta_", 0) == 0 || name == "id" || name == "crm_feature_set" ||
         name == "op-digest" || name == "on_node" || name == "on_node_uuid" ||
         name == "pcmk_external_ip";
}

void add_parameter(std::string& text, std::string_view name, std::string_view value) {
  text += ' ';
  text += name;
  text += "=\"";
  append_escaped_attribute(text, value);
  text += '"';
}

}  // namespace

std::string md5_hex(std::string_view text) {
  return hexadecimal(md5(text));
}

std::string parameters_digest(const Pairs& parameters, Duration interval, Duration timeout) {
  const bool recurring = interval.count() != 0;
  bool own_timeout = recurring && timeout.count() != 0;  // is still to come
  std::string text;
  text.reserve(256);  // of most
  text += " <parameters";
  for (const auto& [name, value] : parameters) {
    if (own_timeout && name >= kTimeout) {
      own_timeout = false;
      if (name != kTimeout) {
        add_parameter(text, kTimeout, std::to_string(timeout.count()));
      }
    }
    if (!is_left_out(name) || (recurring && name == kTimeout)) {
      add_parameter(text, name, value);
    }
  }
  if (own_timeout) {
    add_parameter(text, kTimeout, std::to_string(timeout.count()));
  }
  text += "/>\n";
  return md5_hex(text);
}

}  // namespace mainstay::cib

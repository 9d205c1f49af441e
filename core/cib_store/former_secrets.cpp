// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/former_secrets.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <utility>

#include <pugixml.hpp>

#include "core/base/secrets.h"
#include "core/cib_store/files.h"

namespace mainstay::cib_store {
namespace {

/// The ID of the resource, and the name of the parameter.
using Parameter = std::pair<std::string, std::string>;

Parameter parameter_of(const pugi::xml_node& pair) {
  return {pair.parent().parent().attribute("id").value(), pair.attribute("name").value()};
}

pugi::xpath_node_set pairs_in(const pugi::xml_document& document) {
  return document.select_nodes("/cib/configuration/resources//instance_attributes/nvpair");
}

std::set<Parameter> secrets_in(std::string_view text) {
  std::set<Parameter> secrets;
  pugi::xml_document document;
  if (text.contains(kSecretMark) && document.load_buffer(text.data(), text.size())) {
    for (const pugi::xpath_node& each : pairs_in(document)) {
      if (each.node().attribute("value").value() == std::string_view(kSecretMark)) {
        secrets.insert(parameter_of(each.node()));
      }
    }
  }
  return secrets;
}

}  // namespace

bool has_new_secret(std::string_view text, std::string_view previous) {
  return !std::ranges::includes(secrets_in(previous), secrets_in(text));
}

Status hide_former_secrets(Files& files, const std::string& path, std::string_view text) {
  constexpr std::string_view kEnd = "</cib>";
  const std::string stored = files.read(path, cib::Document::kMaxBytes).value_or("");
  pugi::xml_document document;
  if (!has_valid_digest(stored) || !stored.contains(kEnd) ||
      !document.load_string(stored.c_str(), pugi::parse_default | pugi::parse_comments)) {
    return Done{};
  }
  const std::set<Parameter> secrets = secrets_in(text);
  bool has_changed = false;
  for (const pugi::xpath_node& each : pairs_in(document)) {
    pugi::xml_attribute value = each.node().attribute("value");
    if (secrets.contains(parameter_of(each.node())) &&
        value.value() != std::string_view(kSecretMark)) {
      has_changed = value.set_value(kSecretMark) || has_changed;
    }
  }
  if (!has_changed) {
    return Done{};
  }
  // The notes around the document stay.
  std::ostringstream out;
  document.document_element().print(out, "  ");
  const std::size_t notes = stored.find_first_not_of('\n', stored.rfind(kEnd) + kEnd.size());
  return files.replace(path,
                       with_digest(stored.substr(0, stored.find("<cib")) + out.str() +
                                   stored.substr(notes, stored.rfind(kDigestStart) - notes)),
                       kMode);
}

}  // namespace mainstay::cib_store

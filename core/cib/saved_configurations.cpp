// SPDX-License-Identifier: Apache-2.0
#include "core/cib/saved_configurations.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/xml_escape.h"
#include "core/cib/tree.h"

namespace mainstay::cib {

Change record_saved_configuration(const Document& document, const std::string& node,
                                  const std::string& path) {
  const pugi::xml_node entry =
      child_with(document.root().child("configuration").child("nodes"), "node", "uname", node);
  if (!entry) {
    return {};
  }
  // Commands remove an attribute from the first set only.
  const unsigned id = entry.attribute("id").as_uint();
  const pugi::xml_node first = entry.child("instance_attributes");
  const std::string set = first ? std::string(value_of(first, "id")) : formatted("nodes-{}", id);
  return {{.kind = Edit::Kind::merge,
           .path = formatted("/cib/configuration/nodes/node[@id='{}']", id),
           .xml = formatted(R"(<instance_attributes id="{0}"><nvpair id="{0}-{1}" name="{1}" )"
                            R"(value="{2}"/></instance_attributes>)",
                            escaped_attribute(set), kSavedConfiguration, escaped_attribute(path))}};
}

std::map<std::string, std::string> saved_configurations(const Document& document) {
  std::map<std::string, std::string> paths;
  for (const pugi::xml_node& node : document.root().child("configuration").child("nodes")) {
    for (const pugi::xml_node& set : node.children("instance_attributes")) {
      if (const pugi::xml_node pair = child_with(set, "nvpair", "name", kSavedConfiguration)) {
        paths.emplace(value_of(node, "uname"), value_of(pair, "value"));
      }
    }
  }
  return paths;
}

}  // namespace mainstay::cib

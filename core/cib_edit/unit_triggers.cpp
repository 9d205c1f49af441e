// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/unit_triggers.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

Strings unmanaged_triggers(const cib::Document& cib, const std::string& unit,
                           const Strings& triggers) {
  Strings warnings;
  for (const std::string& trigger : triggers) {
    const auto is_its_resource = [&trigger](const pugi::xml_node& element) {
      return is_resource(element) && trigger == element.attribute("type").value();
    };
    if (!section(cib, "resources").find_node(is_its_resource)) {
      warnings.push_back(formatted(
          "{0} can start {1} on any node, also where the cluster does not run it. Disable {0} on "
          "all nodes, or make systemd:{0} a resource in the same group",
          trigger, unit));
    }
  }
  return warnings;
}

}  // namespace mainstay::cib_edit

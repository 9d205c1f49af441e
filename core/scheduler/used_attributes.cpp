// SPDX-License-Identifier: Apache-2.0
// Each name that the scheduler looks up in NodeState::attributes must be covered here.
#include "core/scheduler/used_attributes.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/cib/value_kind.h"

namespace mainstay::scheduler {

UsedAttributes::UsedAttributes(const cib::Document& document) {
  const auto collect = [this](pugi::xml_node element) {
    for (const pugi::xml_attribute each : element.attributes()) {
      // This covers attribute, score-attribute and node-attribute.
      if (std::string_view(each.name()).ends_with("attribute")) {
        has_pattern_ |= named_.emplace(each.value()).first->find('%') != std::string::npos;
      }
    }
    return false;
  };
  document.root().child("configuration").find_node(collect);
  for (const pugi::xml_node state : document.root().child("status").children()) {
    state.child("transient_attributes").find_node(collect);
  }
}

bool UsedAttributes::contains(const std::string& name) const {
  return has_pattern_ || named_.contains(name) || controls_node(name) || name == "site-name" ||
         name.starts_with("#health") || name.starts_with("master-") ||
         name.starts_with("fail-count-") || name.starts_with("last-failure-");
}

bool controls_node(const std::string& attribute) {
  return (attribute.starts_with('#') && !attribute.starts_with("#health")) ||
         cib::is_one_of(attribute, {"standby", "maintenance", "shutdown", "terminate",
                                    "probe_complete", "resource-discovery-enabled"});
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
// Each name that the scheduler looks up in NodeState::attributes must be covered here.
#include "core/scheduler/used_attributes.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/failures.h"

namespace mainstay::scheduler {
namespace {

using namespace std::string_view_literals;

constexpr std::array kNodeControls{"standby"sv,        "maintenance"sv,
                                   "shutdown"sv,       "terminate"sv,
                                   "probe_complete"sv, "resource-discovery-enabled"sv};
constexpr std::array kPrefixes{"#"sv, "master-"sv, cib::kFailCountPrefix, cib::kLastFailurePrefix};

}  // namespace

UsedAttributes::UsedAttributes(const cib::Document& document)
    : named_(kNodeControls.begin(), kNodeControls.end()) {
  named_.emplace("site-name");
  const auto collect = [this](pugi::xml_node element) {
    for (const pugi::xml_attribute each : element.attributes()) {
      // This covers attribute, score-attribute and node-attribute.
      if (std::string_view(each.name()).ends_with("attribute")) {
        has_pattern_ |= named_.emplace(each.value()).first->contains('%');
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
  return has_pattern_ || named_.contains(name) ||
         std::ranges::any_of(kPrefixes,
                             [&](std::string_view each) { return name.starts_with(each); });
}

std::vector<std::string> UsedAttributes::prefixes() const {
  constexpr std::size_t kMaxNames = 100;
  if (has_pattern_ || named_.size() > kMaxNames) {
    return {""};
  }
  std::vector<std::string> all(named_.begin(), named_.end());
  all.insert(all.end(), kPrefixes.begin(), kPrefixes.end());
  return all;
}

bool controls_node(const std::string& attribute) {
  return (attribute.starts_with('#') && !attribute.starts_with("#health")) ||
         std::ranges::count(kNodeControls, attribute) > 0;
}

}  // namespace mainstay::scheduler

// SPDX-License-Identifier: Apache-2.0
// The node attributes that can affect a transition.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"

namespace mainstay::scheduler {

/// Valid until the CIB is edited. It may include too many attributes, but never too few.
class UsedAttributes {
 public:
  explicit UsedAttributes(const cib::Document& document);

  bool contains(const std::string& name) const;
  /// A short list. Each name that it contains() begins with one of these.
  std::vector<std::string> prefixes() const;

 private:
  std::set<std::string> named_;  ///< by rules and colocations
  bool has_pattern_ = false;     ///< a rule builds a name from the match of an rsc-pattern
};

/// Whether the attribute puts its node into another state, such as standby or maintenance mode.
bool controls_node(const std::string& attribute);

}  // namespace mainstay::scheduler

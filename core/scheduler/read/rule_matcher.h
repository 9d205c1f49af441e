// SPDX-License-Identifier: Apache-2.0
// Finds the nodes on which a rule holds. An expression is evaluated for each distinct value of its
// attribute instead of each node, and a test for equality is a lookup. Private to this directory.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {

class RuleMatcher {
 public:
  /// The nodes and their attributes must not change after the first call of matching().
  explicit RuleMatcher(const std::vector<model::NodeState>& nodes) : nodes_(nodes) {}

  /// The result of rule_holds() for each node, with the attributes of that node in the context.
  model::NodeSet matching(pugi::xml_node rule, const RuleContext& context);

 private:
  struct Attribute {
    std::map<std::string_view, model::NodeSet, LessIgnoringCase> nodes_by_value;
    model::NodeMap<int> samples;  ///< for each node, the first node that has the same value
  };

  int node_count() const { return static_cast<int>(nodes_.size()); }
  const Attribute& attribute(const std::string& name);
  model::NodeSet matching_comparison(pugi::xml_node expression, RuleContext context);

  const std::vector<model::NodeState>& nodes_;
  std::map<std::string, Attribute> attributes_;
};

}  // namespace mainstay::scheduler

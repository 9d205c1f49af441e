// SPDX-License-Identifier: Apache-2.0
// The rules of attribute sets and location constraints. Pacemaker Explained, "Rules".
#pragma once

#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/cib/clock.h"
#include "core/model/agent_name.h"
#include "core/model/values.h"

namespace mainstay::cib {

/// What a rule may look at.
struct RuleContext {
  Clock* clock = nullptr;                          ///< null: no date is what it asks for
  const model::Values* node_attributes = nullptr;  ///< null: as if the node had none
  const model::Values* parameters = nullptr;       ///< of the resource, for value-source
  const model::Values* meta = nullptr;
  const model::AgentName* agent = nullptr;
  const std::vector<std::string>* matches = nullptr;  ///< of a pattern and its groups, for %0 to %9
  std::string operation;
  Duration interval{-1};
};

bool rule_holds(pugi::xml_node rule, const RuleContext& context);
/// Evaluates one child element of a rule.
bool expression_holds(pugi::xml_node node, const RuleContext& context);
/// The name of an attribute with %0 to %9 replaced by what a pattern matched, if there is one.
std::string expand_matches(const std::string& name, const RuleContext& context);

}  // namespace mainstay::cib

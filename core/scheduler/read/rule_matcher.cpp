// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/read/rule_matcher.h"

#include <algorithm>

namespace mainstay::scheduler {
namespace {

bool is_literal_equality_test(pugi::xml_node expression) {
  return (attr_is(expression, "operation", "eq") || attr_is(expression, "operation", "ne")) &&
         (attr_is(expression, "type", "") || attr_is(expression, "type", "string")) &&
         (attr_is(expression, "value-source", "") ||
          attr_is(expression, "value-source", "literal")) &&
         !attr_is(expression, "value", "");
}

}  // namespace

const RuleMatcher::Attribute& RuleMatcher::attribute(const std::string& name) {
  Attribute& index = attributes_[name];
  model::NodeSet undefined;
  for (int node = index.samples.size(); node < node_count(); ++node) {
    const model::Values& values = nodes_[at(node)].attributes;
    const auto value = values.find(name);
    model::NodeSet& equal = value == values.end() ? undefined : index.nodes_by_value[value->second];
    equal.extend(node, false);
    equal.extend(node + 1, true);
    index.samples.extend(node + 1,
                         std::ranges::find(equal.runs(), true, &model::NodeSet::Run::value)->begin);
  }
  return index;
}

model::NodeSet RuleMatcher::matching_comparison(pugi::xml_node expression, RuleContext context) {
  const Attribute& index = attribute(expand_matches(attr(expression, "attribute"), context));
  model::NodeSet nodes;
  if (is_literal_equality_test(expression)) {
    const auto equal = index.nodes_by_value.find(attr_view(expression, "value"));
    if (equal != index.nodes_by_value.end()) {
      nodes = equal->second;
    }
    nodes.extend(node_count(), false);
    if (attr_is(expression, "operation", "ne")) {
      nodes.update([](bool& holds) { holds = !holds; });
    }
    return nodes;
  }
  for (const auto& [begin, end, sample] : index.samples.runs()) {
    context.node_attributes = &nodes_[at(sample)].attributes;
    nodes.extend(end, sample < begin ? nodes[sample] : expression_holds(expression, context));
  }
  return nodes;
}

model::NodeSet RuleMatcher::matching(pugi::xml_node rule, const RuleContext& context) {
  const bool is_or = attr_is(rule, "boolean-op", "or");
  const auto combine = [is_or](bool& holds, bool part) {
    holds = is_or ? holds || part : holds && part;
  };
  model::NodeSet nodes(node_count(), !is_or);
  for (const pugi::xml_node child : rule.children()) {
    const std::string_view tag = child.name();
    if (tag == "rule") {
      nodes.update(matching(child, context), combine);
    } else if (tag == "expression") {
      nodes.update(matching_comparison(child, context), combine);
    } else if (child.type() == pugi::node_element && !nodes_.empty()) {
      nodes.update(model::NodeSet(node_count(), expression_holds(child, context)), combine);
    }
  }
  return nodes;
}

}  // namespace mainstay::scheduler

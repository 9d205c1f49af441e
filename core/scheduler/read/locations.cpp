// SPDX-License-Identifier: Apache-2.0
// Location constraints as values: on a node, by a rule, of a resource, a set or all whose names
// match a pattern. Pacemaker Explained, "Deciding Which Nodes a Resource Can Run On".
#include <regex.h>

#include <algorithm>

#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

using model::LocationConstraint;
using model::Role;

/// What a constraint is about: a resource, and what else is said where that is named.
struct Target {
  int resource = -1;
  std::string role{};
  std::string score{};                                ///< of the resource set
  const std::vector<std::string>* matches = nullptr;  ///< of rsc-pattern
};

/// What may be promoted is started, and unpromoted, before: these roles are every role.
Role location_role(const std::string& text) {
  const Role role = model::parse_role(text);
  return role == Role::started || role == Role::unpromoted ? Role::unknown : role;
}

/// An exclusive location of a whole concerns what it is applied to: members, instances, containers.
void mark_exclusive(Reading& reading, const LocationConstraint& location, int index) {
  if (location.discovery != "exclusive") {
    return;
  }
  reading.resource(index).exclusive_discovery = true;
  if (location.role != Role::unknown || location.nodes.empty()) {
    return;  // it is applied to nothing
  }
  if (reading.resource(index).variant != model::Variant::bundle) {
    for (const int child : reading.resource(index).children) {
      mark_exclusive(reading, location, child);
    }
    return;
  }
  for (const model::BundleReplica& replica : reading.resource(index).replicas) {
    reading.resource(replica.container).exclusive_discovery = true;
    if (replica.ip >= 0) {
      reading.resource(replica.ip).exclusive_discovery = true;
    }
  }
}

void add(Reading& reading, LocationConstraint location) {
  mark_exclusive(reading, location, location.resource);
  reading.state.locations.push_back(std::move(location));
}

void add_by_rule(Reading& reading, pugi::xml_node rule, const Target& target,
                 LocationConstraint location) {
  location.role = location_role(attr(rule, "role"));
  const model::Resource& resource = reading.resource(target.resource);
  RuleContext context = reading.rule_context();
  context.parameters = &resource.parameters.common;
  context.meta = &resource.meta;
  context.matches = target.matches;
  const auto context_on = [&](int node) -> const RuleContext& {
    context.node_attributes = &reading.node(node).attributes;
    context.parameters = &resource.parameters.on(node);
    return context;
  };
  const auto holds_on = [&](int node) { return rule_holds(rule, context_on(node)); };
  const model::NodeSet nodes = resource.parameters.by_node.empty()
                                   ? reading.rule_matcher.matching(rule, context)
                                   : model::NodeSet::generate(reading.node_count(), holds_on);
  nodes.for_each_node(true, [&](int node) {
    if (const auto score = reading.rules.rule_score(reading.node(node), rule, context_on(node))) {
      location.nodes.emplace_back(node, *score);
    }
  });
  add(reading, std::move(location));
}

void add_for(Reading& reading, pugi::xml_node xml, const Target& target) {
  LocationConstraint location;
  location.id = attr(xml, "id");
  location.resource = target.resource;
  const std::string discovery = attr(xml, "resource-discovery");
  location.discovery = discovery.empty() ? "always" : discovery;
  const std::string score = target.score.empty() ? attr(xml, "score") : target.score;
  if (!xml.attribute("node") || score.empty()) {
    for (const pugi::xml_node rule : xml.children("rule")) {
      add_by_rule(reading, reading.ids.resolve(rule), target, location);
    }
    return;
  }
  const int node = node_named(reading, attr(xml, "node"));
  if (node >= 0) {
    location.role = location_role(target.role.empty() ? attr(xml, "role") : target.role);
    location.nodes.emplace_back(node, parse_score(score));
    add(reading, std::move(location));
  }
}

class Pattern {
 public:
  explicit Pattern(const char* text) : valid_(::regcomp(&pattern_, text, REG_EXTENDED) == 0) {}
  Pattern(const Pattern&) = delete;
  Pattern& operator=(const Pattern&) = delete;
  ~Pattern() {
    if (valid_) {
      ::regfree(&pattern_);
    }
  }
  bool valid() const { return valid_; }

  /// What it and its groups match in a name; nothing if it does not match.
  std::optional<std::vector<std::string>> match(const std::string& name) const {
    std::vector<regmatch_t> found(pattern_.re_nsub + 1);
    if (::regexec(&pattern_, name.c_str(), found.size(), found.data(), 0) != 0) {
      return std::nullopt;
    }
    std::vector<std::string> texts;
    texts.reserve(found.size());
    for (const regmatch_t& each : found) {
      texts.emplace_back(name.begin() + std::max(each.rm_so, 0),
                         name.begin() + std::max(each.rm_eo, 0));
    }
    return texts;
  }

 private:
  regex_t pattern_{};
  bool valid_;
};

void add_by_pattern(Reading& reading, pugi::xml_node xml) {
  const std::string text = attr(xml, "rsc-pattern");
  const bool inverted = text.starts_with('!');
  const Pattern pattern(text.c_str() + (inverted ? 1 : 0));
  if (!pattern.valid()) {
    reading.state.problems.push_back("Ignoring constraint '" + attr(xml, "id") +
                                     "' with invalid pattern '" + text + "'");
    return;
  }
  for (const int top : std::vector<int>(reading.state.top_level)) {
    const auto matches = pattern.match(reading.resource(top).id);
    if (matches.has_value() != inverted) {
      add_for(reading, xml, {top, "", "", matches ? &*matches : nullptr});
    }
  }
}

}  // namespace

std::optional<int> rules::rule_score(const model::NodeState& node, pugi::xml_node rule,
                                     const RuleContext& context) {
  if (!rule.attribute("score-attribute")) {
    return parse_score(attr(rule, "score"));
  }
  const auto it = node.attributes.find(expand_matches(attr(rule, "score-attribute"), context));
  if (it == node.attributes.end() || parse_score(it->second, 0) != parse_score(it->second, 1)) {
    return std::nullopt;  // what is no score is none
  }
  return parse_score(it->second);
}

void read_location(Reading& reading, pugi::xml_node xml) {
  if (xml.attribute("rsc-pattern")) {
    add_by_pattern(reading, xml);
  }
  for (const ConstrainedSet& set : valid_sets(reading, xml)) {
    for (const int resource : set.resources) {
      add_for(reading, xml, {resource, attr(set.xml, "role"), attr(set.xml, "score")});
    }
  }
}

}  // namespace mainstay::scheduler

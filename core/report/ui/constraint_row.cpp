// SPDX-License-Identifier: Apache-2.0
// A constraint in the web UI.
#include <algorithm>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/rule_state.h"
#include "core/report/ui/parts.h"

namespace mainstay::report {
namespace {

/// "Promoted DB", or "DB" without a role.
std::string with_role(const pugi::xml_node& element, const char* role, const std::string& subject) {
  const std::string value = element.attribute(role).value();
  return value.empty() || value == "Started" ? subject : value + " " + subject;
}

/// The verb for -INFINITY, another negative score, INFINITY or any other score.
const char* verb_for(const pugi::xml_node& scored, const std::array<const char*, 4>& verbs) {
  const int score = cib::parse_score(scored.attribute("score").value()).value_or(0);
  return score < 0 ? verbs[score <= -model::kInfinity ? 0 : 1]
                   : verbs[score >= model::kInfinity ? 2 : 3];
}

std::string sets_phrase(const Json& sets, const char* separator) {
  Strings parts;
  for (const Json& set : sets) {
    std::string text = "[" + join(set["resources"].get<Strings>(), ", ");
    for (const auto& [name, value] : set["options"].get<Options>()) {
      text += formatted("; {}={}", name, value);
    }
    parts.push_back(text + "]");
  }
  return join(parts, separator);
}

std::string location_sentence(const pugi::xml_node& constraint, const std::string& resources) {
  constexpr std::array kVerbs = {"never runs on", "avoids", "prefers", "prefers"};
  const std::string subject = with_role(constraint, "role", resources);
  Strings parts;
  for (const pugi::xml_node rule : constraint.children("rule")) {
    const std::string other = rule.attribute("id-ref").value();
    parts.push_back(
        other.empty() ? formatted("{} {} nodes that match: {}", with_role(rule, "role", subject),
                                  rule.attribute("score") ? verb_for(rule, kVerbs) : "is scored on",
                                  cib_edit::rule_text(rule))
                      : formatted("{} follows the rule {}", subject, other));
  }
  return parts.empty() ? formatted("{} {} {}", subject, verb_for(constraint, kVerbs),
                                   constraint.attribute("node").value())
                       : join(parts, "; ");
}

std::string constraint_sentence(const pugi::xml_node& constraint, std::string_view type,
                                const Json& sets) {
  const auto value = [&](const char* name, const char* fallback = "") {
    return std::string(constraint.attribute(name).as_string(fallback));
  };
  const std::string resources = !sets.empty()                  ? sets_phrase(sets, " and ")
                                : value("rsc-pattern").empty() ? value("rsc")
                                                               : "/" + value("rsc-pattern") + "/";
  const std::string subject = with_role(constraint, "rsc-role", resources);
  if (type == "location") {
    return location_sentence(constraint, resources);
  }
  if (type == "ticket") {
    return subject + " requires the ticket " + value("ticket");
  }
  if (!sets.empty()) {
    return type == "order"
               ? "in order: " + sets_phrase(sets, " then ")
               : verb_for(constraint, {"apart: ", "apart: ", "together: ", "together: "}) +
                     sets_phrase(sets, " with ");
  }
  if (type == "order") {
    const std::string action = value("first-action", "start");
    return formatted("{} {}, then {} {}", action, value("first"),
                     value("then-action", action.c_str()), value("then"));
  }
  return formatted(
      "{} {} {}", subject,
      verb_for(constraint, {"never runs with", "avoids", "runs with", "prefers to run with"}),
      with_role(constraint, "with-rsc-role", value("with-rsc")));
}

/// The scores and all other attributes that the sentence omits.
Strings constraint_options(const pugi::xml_node& constraint, std::string_view type) {
  Strings options;
  const auto add = [&](const pugi::xml_node& element) {
    for (const pugi::xml_attribute each : element.attributes()) {
      if (!cib::is_one_of(each.name(), {"id", "id-ref", "rsc", "rsc-pattern", "rsc-role", "role",
                                        "with-rsc", "with-rsc-role", "node", "first", "then",
                                        "first-action", "then-action", "ticket", "boolean-op"})) {
        options.push_back(formatted("{}={}", each.name(), each.value()));
      }
    }
  };
  if (type == "order" && !constraint.attribute("kind") && !constraint.attribute("score")) {
    options.emplace_back("kind=Mandatory");
  }
  add(constraint);
  for (const pugi::xml_node rule : constraint.children("rule")) {
    add(rule);
  }
  if (const pugi::xml_node rule = constraint.child("lifetime").child("rule")) {
    options.push_back("lifetime=" + cib_edit::rule_text(rule));
  }
  return options;
}

}  // namespace

Json constraint_row(const pugi::xml_node& constraint, LocalTime now) {
  const std::string_view tag = constraint.name();
  const std::string_view type = tag.substr(tag.find('_') + 1);
  std::set<std::string> resources;
  for (const char* name : {"rsc", "with-rsc", "first", "then"}) {
    resources.insert(constraint.attribute(name).value());
  }
  resources.erase("");
  Json sets = Json::array();
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    Strings members;
    for (const pugi::xml_node reference : set.children("resource_ref")) {
      members.push_back(cib_edit::id_of(reference));
    }
    resources.insert(members.begin(), members.end());
    sets.push_back({{"resources", members}, {"options", attribute_values(set)}});
  }
  Json values = attribute_values(constraint);
  const pugi::xml_node rule = constraint.child("rule");
  const bool is_only_rule = rule && !rule.next_sibling("rule");
  if (is_only_rule) {
    values.update(attribute_values(rule));
    values.erase("boolean-op");
    values["rule"] = cib_edit::rule_text(rule);
  }
  const bool is_complete =
      !constraint.child("lifetime") &&
      (!rule || (is_only_rule && cib_edit::survives_as_text(rule, {.nodes = true})));
  return {{"id", cib_edit::id_of(constraint)},
          {"type", type},
          {"text", constraint_sentence(constraint, type, sets)},
          {"options", constraint_options(constraint, type)},
          {"expired", is_only_rule && rule_state(rule, now) == RuleState::expired},
          {"resources", resources},
          {"values", values},
          {"sets", sets},
          {"complete", is_complete}};
}

}  // namespace mainstay::report

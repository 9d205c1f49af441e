// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/constraint_commands.h"

#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/typed_words.h"

namespace mainstay::report {
namespace {

/// The commands for resources create no templates: each resource gets the settings of its own.
bool names_a_template(const pugi::xml_node& constraint) {
  const auto is_named = [&](const pugi::xml_node& each) {
    const std::string id = cib_edit::id_of(each);
    const auto has_id = [&](const char* name) { return id == constraint.attribute(name).value(); };
    return std::ranges::any_of(std::array{"rsc", "with-rsc", "first", "then"}, has_id) ||
           constraint.find_node(
               [&](const pugi::xml_node& part) { return cib_edit::id_of(part) == id; });
  };
  return std::ranges::any_of(constraint.parent().parent().child("resources").children("template"),
                             is_named);
}

/// The part of a location constraint that no command accepts. Empty if there is none.
std::string unspoken_of_location(const pugi::xml_node& constraint) {
  if (constraint.attribute("role") || constraint.child("resource_set")) {
    return constraint.attribute("role") ? "role" : "resource_set";
  }
  const auto rules = constraint.children("rule");
  return std::ranges::all_of(rules,
                             [](const pugi::xml_node& rule) {
                               return cib_edit::survives_as_text(rule, {.nodes = true});
                             })
             ? ""
             : "rule";
}

/// The part of the constraint that no command accepts. Empty if there is none.
std::string unspoken_part(const pugi::xml_node& constraint) {
  if (names_a_template(constraint)) {
    return "template";
  }
  for (const pugi::xml_attribute attribute : constraint.attributes()) {
    if (std::string_view(attribute.name()).ends_with("-instance")) {
      return attribute.name();
    }
  }
  if (constraint.child("lifetime")) {
    return "lifetime";
  }
  if (constraint.find_node(
          [](const pugi::xml_node& node) { return !node.attribute("id-ref").empty(); })) {
    return "id-ref";
  }
  return constraint.name() == std::string_view("rsc_location") ? unspoken_of_location(constraint)
                                                               : "";
}

std::string named(const pugi::xml_node& constraint, const char* attribute) {
  const std::string value = constraint.attribute(attribute).value();
  return value.empty() ? value : " " + typed(value);
}

std::string location_commands(const pugi::xml_node& constraint) {
  const std::string id = typed(cib_edit::id_of(constraint));
  const std::string resource =
      constraint.attribute("rsc-pattern")
          ? typed(formatted("regexp%{}", constraint.attribute("rsc-pattern").value()))
          : typed(constraint.attribute("rsc").value());
  const std::string discovery =
      typed_attributes(constraint, {"id", "rsc", "rsc-pattern", "node", "score", "role"});
  if (constraint.attribute("node")) {
    return formatted("mainstay constraint location add {} {}{} {}{} --force\n", id, resource,
                     named(constraint, "node"), constraint.attribute("score").as_string("INFINITY"),
                     discovery);
  }
  std::string text;
  for (const pugi::xml_node rule : constraint.children("rule")) {
    const std::string own = typed_attributes(rule, {"boolean-op"});
    const std::string expression = typed(cib_edit::rule_text(rule));
    text +=
        text.empty()
            ? formatted("mainstay constraint location {} rule constraint-id={}{}{} {} --force\n",
                        resource, id, discovery, own, expression)
            : formatted("mainstay constraint rule add {}{} {}\n", id, own, expression);
  }
  return text;
}

/// "order set A B sequential=false set C setoptions id=… kind=…".
std::string set_command(const pugi::xml_node& constraint, std::string_view kind) {
  std::string text = formatted("mainstay constraint {}", kind);
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    text += " set";
    for (const pugi::xml_node reference : set.children("resource_ref")) {
      text += " " + typed(cib_edit::id_of(reference));
    }
    text += typed_attributes(set, {"id"});
  }
  return text + " setoptions" + typed_attributes(constraint) + " --force\n";
}

/// --force admits what a CIB may have: duplicates, unknown nodes, and resources inside clones.
std::string constraint_command(const pugi::xml_node& constraint) {
  const std::string_view tag = constraint.name();
  const std::string_view kind = tag.substr(std::min(tag.find('_') + 1, tag.size()));
  if (const std::string unspoken = unspoken_part(constraint); !unspoken.empty()) {
    return omission("constraint " + cib_edit::id_of(constraint), unspoken);
  }
  if (kind == "location") {
    return location_commands(constraint);
  }
  if (constraint.child("resource_set")) {
    return set_command(constraint, kind);
  }
  if (kind == "order") {
    return formatted(
        "mainstay constraint order{}{} then{}{}{} --force\n", named(constraint, "first-action"),
        named(constraint, "first"), named(constraint, "then-action"), named(constraint, "then"),
        typed_attributes(constraint, {"first-action", "first", "then-action", "then"}));
  }
  if (kind == "colocation") {
    return formatted(
        "mainstay constraint colocation add{}{} with{}{}{} --force\n",
        named(constraint, "rsc-role"), named(constraint, "rsc"), named(constraint, "with-rsc-role"),
        named(constraint, "with-rsc"),
        typed_attributes(constraint, {"rsc-role", "rsc", "with-rsc-role", "with-rsc"}));
  }
  return formatted("mainstay constraint ticket add{}{}{}{} --force\n", named(constraint, "ticket"),
                   named(constraint, "rsc-role"), named(constraint, "rsc"),
                   typed_attributes(constraint, {"ticket", "rsc-role", "rsc"}));
}

}  // namespace

std::string constraint_commands_text(const cib::Document& cib, std::string_view tag) {
  std::string text;
  for (const pugi::xml_node constraint : cib_edit::section(cib, "constraints").children()) {
    if (constraint.type() == pugi::node_element && (tag.empty() || tag == constraint.name())) {
      text += constraint_command(constraint);
    }
  }
  return text;
}

}  // namespace mainstay::report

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

constexpr std::array<std::string_view, 6> kUnspoken = {
    "rsc-instance", "with-rsc-instance", "first-instance", "then-instance", "ordering", "lifetime"};

/// The part of the constraint that no command accepts. Empty if there is none.
std::string unspoken_part(const pugi::xml_node& constraint) {
  const auto is_unspoken = [](std::string_view name) {
    return !name.empty() && std::ranges::contains(kUnspoken, name);
  };
  if (const auto found = constraint.find_attribute(
          [&](const pugi::xml_attribute& attribute) { return is_unspoken(attribute.name()); })) {
    return found.name();
  }
  return constraint.find_node([&](const pugi::xml_node& node) { return is_unspoken(node.name()); })
      .name();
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
    return formatted("mainstay constraint location add {} {}{} {}{}\n", id, resource,
                     named(constraint, "node"), constraint.attribute("score").as_string("INFINITY"),
                     discovery);
  }
  std::string text;
  for (const pugi::xml_node rule : constraint.children("rule")) {
    const std::string own = typed_attributes(rule, {"boolean-op"});
    const std::string expression = typed(cib_edit::rule_text(rule));
    text += text.empty()
                ? formatted("mainstay constraint location {} rule constraint-id={}{}{} {}\n",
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
  return text + " setoptions" + typed_attributes(constraint) + "\n";
}

std::string constraint_command(const pugi::xml_node& constraint) {
  const std::string_view tag = constraint.name();
  const std::string_view kind = tag.substr(std::min(tag.find('_') + 1, tag.size()));
  std::string unspoken = unspoken_part(constraint);
  if (kind == "location" && unspoken.empty() &&
      (constraint.attribute("role") || constraint.child("resource_set"))) {
    unspoken = constraint.attribute("role") ? "role" : "resource_set";
  }
  if (!unspoken.empty()) {
    return formatted("# cannot export constraint {} as a command: it uses '{}'\n",
                     cib_edit::id_of(constraint), unspoken);
  }
  if (kind == "location") {
    return location_commands(constraint);
  }
  if (constraint.child("resource_set")) {
    return set_command(constraint, kind);
  }
  if (kind == "order") {
    return formatted(
        "mainstay constraint order{}{} then{}{}{}\n", named(constraint, "first-action"),
        named(constraint, "first"), named(constraint, "then-action"), named(constraint, "then"),
        typed_attributes(constraint, {"first-action", "first", "then-action", "then"}));
  }
  if (kind == "colocation") {
    return formatted(
        "mainstay constraint colocation add{}{} with{}{}{}\n", named(constraint, "rsc-role"),
        named(constraint, "rsc"), named(constraint, "with-rsc-role"), named(constraint, "with-rsc"),
        typed_attributes(constraint, {"rsc-role", "rsc", "with-rsc-role", "with-rsc"}));
  }
  return formatted("mainstay constraint ticket add{}{}{}{}\n", named(constraint, "ticket"),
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

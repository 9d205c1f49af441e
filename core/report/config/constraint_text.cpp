// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/constraint_text.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/rule.h"
#include "core/report/config/rule_state.h"

namespace mainstay::report {
namespace {

std::string id_suffix(const pugi::xml_node& element, bool full) {
  return full ? formatted(" (id:{})", element.attribute("id").value()) : std::string();
}

/// " kind=Optional symmetrical=false", by name.
std::string options_text(const pugi::xml_node& element) {
  Options options;
  for (const pugi::xml_attribute attribute : element.attributes()) {
    options.emplace(attribute.name(), attribute.value());
  }
  options.erase("id");
  std::string text;
  for (const auto& [name, value] : options) {
    text += formatted(" {}={}", name, value);
  }
  return text;
}

/// A rule that no time will bring back, or a constraint with no other.
bool is_over(const pugi::xml_node& element, const Shown& shown) {
  if (std::string_view(element.name()) == "rule") {
    return rule_state(element, shown.now) == RuleState::expired;
  }
  const auto rules = element.children("rule");
  return !rules.empty() && std::all_of(rules.begin(), rules.end(), [&](const pugi::xml_node& rule) {
    return is_over(rule, shown);
  });
}

/// "Resource: VIP" or "Resource pattern: D[0-9]".
std::string subject_text(const pugi::xml_node& constraint) {
  return constraint.attribute("rsc-pattern")
             ? formatted("Resource pattern: {}", constraint.attribute("rsc-pattern").value())
             : formatted("Resource: {}", constraint.attribute("rsc").value());
}

/// The constraints under each heading.
using Headings = std::map<std::string, std::vector<pugi::xml_node>>;

/// Under a resource each line names a node, under a node a resource.
std::string placed_lines(const std::vector<pugi::xml_node>& constraints, bool by_node,
                         const Shown& shown) {
  std::string enabled;
  std::string disabled;
  std::string rules;
  for (const pugi::xml_node constraint : constraints) {
    const std::string score = constraint.attribute("score").value();
    const std::string role = constraint.attribute("role").value();
    const std::string wanted = constraint.attribute("resource-discovery").value();
    const std::string discovery =
        wanted.empty() ? "" : formatted(" (resource-discovery={})", wanted);
    if (constraint.attribute("node")) {
      (score[0] == '-' ? disabled : enabled) +=
          formatted("      {} (score:{}){}{}{}\n",
                    by_node ? subject_text(constraint)
                            : formatted("Node: {}", constraint.attribute("node").value()),
                    score, role.empty() ? "" : formatted(" (role:{})", role), discovery,
                    id_suffix(constraint, shown.full));
      continue;
    }
    rules += formatted("    Constraint{}: {}{}\n", is_over(constraint, shown) ? " (expired)" : "",
                       cib_edit::id_of(constraint), discovery);
    for (const pugi::xml_node rule : constraint.children("rule")) {
      rules += rule_lines(rule, "      ", shown);
    }
  }
  std::string text;
  if (!enabled.empty()) {
    text += (by_node ? "    Allowed to run:\n" : "    Enabled on:\n") + enabled;
  }
  if (!disabled.empty()) {
    text += (by_node ? "    Not allowed to run:\n" : "    Disabled on:\n") + disabled;
  }
  return text + rules;
}

/// "set A B sequential=false set C setoptions kind=Optional".
std::string sets_line(const pugi::xml_node& constraint, bool full) {
  std::string line = "   ";
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    line += " set";
    for (const pugi::xml_node reference : set.children("resource_ref")) {
      line += std::string(" ") + reference.attribute("id").value();
    }
    line += options_text(set) + id_suffix(set, full);
  }
  const std::string options = options_text(constraint);
  return line + (options.empty() ? "" : " setoptions" + options) + id_suffix(constraint, full) +
         "\n";
}

std::string order_line(const pugi::xml_node& order, bool full) {
  const bool has_score = !order.attribute("kind") && order.attribute("score");
  std::string line = formatted(
      "  {} {} then {} {} ({}:{})", order.attribute("first-action").as_string("start"),
      order.attribute("first").value(),
      order.attribute("then-action").as_string(order.attribute("first-action").as_string("start")),
      order.attribute("then").value(), has_score ? "score" : "kind",
      order.attribute(has_score ? "score" : "kind").as_string("Mandatory"));
  const std::string symmetrical = order.attribute("symmetrical").value();
  if (!symmetrical.empty() && !cib::parse_boolean(symmetrical).value_or(false)) {
    line += " (non-symmetrical)";
  }
  const std::string require_all = order.attribute("require-all").value();
  if (!require_all.empty()) {
    line += " (Options: require-all=" + require_all + ")";
  }
  return line + id_suffix(order, full) + "\n";
}

std::string colocation_line(const pugi::xml_node& colocation, bool full) {
  std::string line = formatted("  {} with {} (score:{})", colocation.attribute("rsc").value(),
                               colocation.attribute("with-rsc").value(),
                               colocation.attribute("score").as_string("INFINITY"));
  for (const char* option : {"influence", "node-attribute", "rsc-role", "with-rsc-role"}) {
    if (colocation.attribute(option)) {
      line += formatted(" ({}:{})", option, colocation.attribute(option).value());
    }
  }
  return line + id_suffix(colocation, full) + "\n";
}

std::string ticket_line(const pugi::xml_node& ticket, bool full) {
  const std::string role = ticket.attribute("rsc-role").value();
  const std::string policy = ticket.attribute("loss-policy").value();
  return formatted("  {}{}{} ticket={}{}\n", role.empty() ? "" : role + " ",
                   ticket.attribute("rsc").value(), policy.empty() ? "" : " loss-policy=" + policy,
                   ticket.attribute("ticket").value(), id_suffix(ticket, full));
}

/// Those with sets stand below the others.
std::string lines_of(const cib::Document& cib, const char* tag,
                     std::string (*line)(const pugi::xml_node&, bool), bool full) {
  std::string plain;
  std::string with_sets;
  for (const pugi::xml_node constraint : cib_edit::section(cib, "constraints").children(tag)) {
    const bool has_sets = constraint.child("resource_set");
    (has_sets ? with_sets : plain) += (has_sets ? sets_line : line)(constraint, full);
  }
  return plain + (with_sets.empty() ? "" : "  Resource Sets:\n" + with_sets);
}

/// "VIP", "resource%VIP" or "regexp%PATTERN", as constraints are made with.
bool is_named(const pugi::xml_node& constraint, const std::string& word) {
  const std::size_t percent = word.find('%');
  const std::string value = percent == std::string::npos ? word : word.substr(percent + 1);
  return value == constraint.attribute(word.starts_with("regexp%") ? "rsc-pattern" : "rsc").value();
}

}  // namespace

std::string rule_lines(const pugi::xml_node& rule, const std::string& indent, const Shown& shown) {
  std::string text = formatted("{}Rule{}:{}{}\n", indent, is_over(rule, shown) ? " (expired)" : "",
                               options_text(rule), id_suffix(rule, shown.full));
  for (const pugi::xml_node part : rule.children()) {
    text += std::string_view(part.name()) == "rule"
                ? rule_lines(part, indent + "  ", shown)
                : formatted("{}  Expression: {}{}\n", indent, cib_edit::expression_text(part),
                            id_suffix(part, shown.full));
  }
  return text;
}

std::string location_text(const cib::Document& cib, const Shown& shown, bool by_node,
                          const Strings& wanted) {
  Headings headings;
  for (const pugi::xml_node constraint :
       cib_edit::section(cib, "constraints").children("rsc_location")) {
    const std::string node = constraint.attribute("node").value();
    const bool is_wanted =
        wanted.empty() || std::any_of(wanted.begin(), wanted.end(), [&](const std::string& word) {
          return by_node ? node.empty() || node == word : is_named(constraint, word);
        });
    if (is_wanted && (shown.expired || !is_over(constraint, shown))) {
      headings[by_node && !node.empty() ? "Node: " + node : subject_text(constraint)].push_back(
          constraint);
    }
  }
  std::string text = "Location Constraints:\n";
  for (const auto& [heading, constraints] : headings) {
    text += "  " + heading + "\n" + placed_lines(constraints, by_node, shown);
  }
  return text;
}

std::string order_text(const cib::Document& cib, bool full) {
  return "Ordering Constraints:\n" + lines_of(cib, "rsc_order", order_line, full);
}

std::string colocation_text(const cib::Document& cib, bool full) {
  return "Colocation Constraints:\n" + lines_of(cib, "rsc_colocation", colocation_line, full);
}

std::string ticket_text(const cib::Document& cib, bool full) {
  return "Ticket Constraints:\n" + lines_of(cib, "rsc_ticket", ticket_line, full);
}

std::string constraint_text(const cib::Document& cib, const Shown& shown) {
  return location_text(cib, shown) + order_text(cib, shown.full) +
         colocation_text(cib, shown.full) + ticket_text(cib, shown.full);
}

std::string references_text(const cib::Document& cib, const Strings& resources) {
  std::string text;
  for (const std::string& id : resources) {
    text += "Resource: " + id + "\n";
    const auto constraints = cib_edit::constraints_on(cib, {id});
    for (const pugi::xml_node constraint : constraints) {
      text += "  " + cib_edit::id_of(constraint) + "\n";
    }
    text += constraints.empty() ? "  No Matches.\n" : "";
  }
  return text;
}

}  // namespace mainstay::report

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/constraints.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/new_problems.h"
#include "core/cib_edit/resource_sets.h"

namespace mainstay::cib_edit {
namespace {

bool is_action(std::string_view word) {
  return cib::is_one_of(word, {"start", "stop", "promote", "demote"});
}

bool is_role(std::string_view word) {
  return !role_word(word).empty();
}

/// "[ROLE-or-ACTION] ID" at the front of `args`.
struct Side {
  std::string qualifier;
  std::string id;
};

struct Pair {
  Side left;
  Side right;
  Strings rest;
};

/// Both resources are there, and constraints may name them.
Result<Pair> split_pair(const cib::Document& cib, const Strings& args, const std::string& between,
                        const std::string& usage, bool (*is_qualifier)(std::string_view),
                        bool force) {
  const auto middle = std::find(args.begin(), args.end(), between);
  const auto before = std::distance(args.begin(), middle);
  if (middle == args.end() || before < 1 || before > 2 || std::distance(middle, args.end()) < 2) {
    return fail(Errc::invalid_input, usage);
  }
  Pair pair;
  pair.left.id = *(middle - 1);
  if (before == 2) {
    pair.left.qualifier = args[0];
  }
  auto next = middle + 1;
  if (is_qualifier(*next) && next + 1 != args.end() && !next[1].contains('=') &&
      !check_score(next[1])) {
    pair.right.qualifier = *next++;
  }
  pair.right.id = *next++;
  pair.rest = Strings(next, args.end());
  if (!pair.left.qualifier.empty() && !is_qualifier(pair.left.qualifier)) {
    const bool follows_resource = !find_resource(cib, pair.left.qualifier).empty();
    return fail(Errc::invalid_input,
                formatted("invalid argument '{}': {}",
                          follows_resource ? pair.left.id : pair.left.qualifier, usage));
  }
  if (std::ranges::count(pair.rest, between) > 0) {
    return fail(Errc::invalid_input,
                formatted("'{}' can appear only once. For more than two resources, run: mainstay "
                          "constraint {} set RESOURCE…",
                          between, between == "then" ? "order" : "colocation"));
  }
  for (const Side* side : {&pair.left, &pair.right}) {
    if (const Status fits = check_constrained(cib, side->id, force); !fits) {
      return fits.error();
    }
  }
  return pair;
}

bool same_order(const pugi::xml_node& constraint, const Pair& pair) {
  return pair.left.id == constraint.attribute("first").value() &&
         pair.right.id == constraint.attribute("then").value() &&
         (pair.left.qualifier.empty() ? "start" : pair.left.qualifier) ==
             std::string_view(constraint.attribute("first-action").as_string("start")) &&
         (pair.right.qualifier.empty() ? "start" : pair.right.qualifier) ==
             std::string_view(constraint.attribute("then-action").as_string("start"));
}

Status check_order_option(const std::string& name, const std::string& value) {
  if (name == "kind" && value != "Optional" && value != "Mandatory" && value != "Serialize") {
    return fail(Errc::invalid_input, "invalid kind value '" + value +
                                         "', allowed values are: Optional, Mandatory, Serialize");
  }
  if ((name == "symmetrical" || name == "require-all") &&
      !cib::fits(cib::ValueKind::boolean, value)) {
    return fail(Errc::invalid_input,
                "invalid " + name + " value '" + value + "', allowed values are: false, true");
  }
  if (name == "score") {
    return check_score(value);
  }
  if (name != "id" && name != "kind" && name != "symmetrical" && name != "require-all") {
    return unknown_option(name, "'id', 'kind', 'require-all', 'score', 'symmetrical'");
  }
  return Done{};
}

/// pcs 0.9 accepts two resources without "with".
Strings with_separator(const cib::Document& cib, Strings words) {
  if (words.size() > 1 && !std::ranges::contains(words, "with") && find_resource(cib, words[0]) &&
      find_resource(cib, words[1])) {
    words.emplace(words.begin() + 1, "with");
  }
  return words;
}

}  // namespace

namespace {

Result<Options> order_options(Strings args) {
  // The older syntax.
  std::ranges::replace(args, std::string("symmetrical"), std::string("symmetrical=true"));
  std::ranges::replace(args, std::string("nonsymmetrical"), std::string("symmetrical=false"));
  for (std::string& word : args) {
    word.insert(0, kind_word(word).empty() ? "" : "kind=");
  }
  auto options = parse_options(with_named_score(std::move(args)));
  if (!options) {
    return options;
  }
  for (auto& [name, value] : *options) {
    if (name == "kind" && !kind_word(value).empty()) {
      value = kind_word(value);
    }
    if (const Status fits = check_order_option(name, value); !fits) {
      return fits.error();
    }
  }
  return options->contains("kind") && options->contains("score")
             ? fail(Errc::invalid_input,
                    "an order constraint cannot have both a kind and a score. Score 0 means "
                    "kind=Optional, and any other score means kind=Mandatory")
             : options;
}

Status check_colocation_option(const std::string& name, const std::string& value) {
  if (name == "influence" && !cib::fits(cib::ValueKind::boolean, value)) {
    return fail(Errc::invalid_input, "invalid influence value '" + value + "', use true or false");
  }
  if (name.ends_with("rsc-role") && !is_role(value)) {
    return fail(Errc::invalid_input,
                "invalid role value '" + value + "', use Started, Stopped, Promoted or Unpromoted");
  }
  return cib::is_one_of(name,
                        {"id", "influence", "node-attribute", "rsc-role", "score", "with-rsc-role"})
             ? Status(Done{})
             : unknown_option(
                   name,
                   "'id', 'influence', 'node-attribute', 'rsc-role', 'score', 'with-rsc-role'");
}

}  // namespace

Result<CibChange> add_order(const cib::Document& cib, const Strings& args, bool force) {
  auto pair = split_pair(cib, args, "then",
                         "invalid order constraint. Usage: constraint order [ACTION] RESOURCE then "
                         "[ACTION] RESOURCE [kind=Optional|Mandatory|Serialize] "
                         "[symmetrical=true|false]. ACTION is start, stop, promote or demote",
                         is_action, force);
  if (!pair) {
    return pair.error();
  }
  const auto options = order_options(pair->rest);
  if (!options) {
    return options.error();
  }
  const std::string first_action = pair->left.qualifier.empty() ? "start" : pair->left.qualifier;
  const std::string then_action = pair->right.qualifier.empty() ? "start" : pair->right.qualifier;
  std::string reported = "first-action=" + first_action + " then-action=" + then_action;
  for (const auto& [name, value] : *options) {
    reported +=
        name == "symmetrical" || name == "require-all" ? formatted(" {}={}", name, value) : "";
  }
  // A score is the older syntax.
  const std::string strength = options->contains("score") ? "score" : "kind";
  const std::string given = options->contains(strength) ? options->at(strength) : "";
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_order")) {
    if (!force && same_order(constraint, *pair)) {
      return duplicate(
          formatted("{} {} then {} {} (kind:{})", first_action, pair->left.id, then_action,
                    pair->right.id, constraint.attribute("kind").as_string("Mandatory")),
          constraint);
    }
  }
  auto id = chosen_id(cib, *options,
                      "order-" + pair->left.id + "-" + pair->right.id + "-" +
                          (given.empty() ? "mandatory" : given));
  if (!id) {
    return id.error();
  }
  CibChange change;
  Attributes attributes = {{"id", *id},
                           {"first", pair->left.id},
                           {"then", pair->right.id},
                           {"first-action", first_action},
                           {"then-action", then_action}};
  for (const auto& [name, value] : *options) {
    if (name != "id") {
      attributes.emplace_back(name, value);
    }
  }
  create_constraint(change, "rsc_order", attributes);
  change.warnings = new_contradictions(cib, change.edits);
  if (!change.warnings.empty() && !force) {
    return fail(Errc::conflict, join(change.warnings, "\nError: ") + ", use --force to override");
  }
  if (const pugi::xml_node group = find_resource(cib, pair->left.id).parent();
      change.warnings.empty() && group.name() == std::string_view("group") &&
      group == find_resource(cib, pair->right.id).parent()) {
    change.warnings.push_back(formatted(
        "'{}' and '{}' are members of the group '{}', which already determines their order",
        pair->left.id, pair->right.id, id_of(group)));
  }
  change.messages.push_back("Adding " + pair->left.id + " " + pair->right.id + " (" + strength +
                            ": " + (given.empty() ? "Mandatory" : given) +
                            ") (Options: " + reported + ")");
  return change;
}

Result<CibChange> add_colocation(const cib::Document& cib, const Strings& args, bool force) {
  auto pair = split_pair(
      cib, with_separator(cib, args), "with",
      "invalid colocation constraint. Usage: constraint colocation add [ROLE] "
      "RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID]. The score -INFINITY keeps them apart",
      is_role, force);
  if (!pair) {
    return pair.error();
  }
  std::string score = "INFINITY";  // by which the id is made
  Strings rest = pair->rest;
  if (!rest.empty() && !rest[0].contains('=')) {
    score = rest[0];
    rest.erase(rest.begin());
  }
  auto options = parse_options(with_named_score(std::move(rest)));
  if (!options) {
    return options.error();
  }
  const std::string wanted = formatted("colocation-{}-{}-{}", pair->left.id, pair->right.id, score);
  for (const auto& [name, value] : *options) {
    if (const Status fits = check_colocation_option(name, value); !fits) {
      return fits.error();
    }
  }
  const auto given_or = [&options](const char* name, const std::string& otherwise) {
    return options->contains(name) ? options->at(name) : otherwise;
  };
  score = given_or("score", score);
  if (const Status fits = check_score(score); !fits) {
    return fits.error();
  }
  const auto role_of = [](const std::string& word) {
    return word.empty() ? std::string("Started") : role_word(word);
  };
  const std::string role = role_of(given_or("rsc-role", pair->left.qualifier));
  const std::string with_role = role_of(given_or("with-rsc-role", pair->right.qualifier));
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_colocation")) {
    if (!force && pair->left.id == constraint.attribute("rsc").value() &&
        pair->right.id == constraint.attribute("with-rsc").value() &&
        role == role_of(constraint.attribute("rsc-role").value()) &&
        with_role == role_of(constraint.attribute("with-rsc-role").value())) {
      return duplicate(formatted("{} with {} (score:{})", pair->left.id, pair->right.id,
                                 constraint.attribute("score").value()),
                       constraint);
    }
  }
  const auto id = chosen_id(cib, *options, wanted);
  if (!id) {
    return id.error();
  }
  Attributes attributes = {
      {"id", *id}, {"rsc", pair->left.id}, {"with-rsc", pair->right.id}, {"score", score}};
  const bool has_roles = !pair->left.qualifier.empty() || !pair->right.qualifier.empty();
  for (const auto& [name, value] :
       {std::pair("rsc-role", role), std::pair("with-rsc-role", with_role)}) {
    if (has_roles || options->contains(name)) {
      attributes.emplace_back(name, value);
    }
  }
  for (const char* name : {"influence", "node-attribute"}) {
    if (const auto given = options->find(name); given != options->end()) {
      attributes.emplace_back(name, given->second);
    }
  }
  CibChange change;
  create_constraint(change, "rsc_colocation", attributes);
  return change;
}

Result<CibChange> add_ticket(const cib::Document& cib, const Strings& args, bool force) {
  const auto first_option = std::find_if(
      args.begin(), args.end(), [](const std::string& word) { return word.contains('='); });
  const auto named = std::distance(args.begin(), first_option);
  if (named < 2 || named > 3 || (named == 3 && !is_role(args[1]))) {
    return fail(Errc::invalid_input,
                "invalid ticket constraint. Usage: constraint ticket add TICKET [ROLE] RESOURCE "
                "[loss-policy=fence|stop|freeze|demote] [id=ID]");
  }
  const std::string& resource = *(first_option - 1);
  if (const Status fits = check_constrained(cib, resource, force); !fits) {
    return fits.error();
  }
  auto options = parse_options(Strings(first_option, args.end()));
  if (!options) {
    return options.error();
  }
  const auto option = options->extract("rsc-role");
  const std::string given = named == 3 ? args[1] : option ? option.mapped() : "";
  if (const Status fits = check_colocation_option("rsc-role", given); !given.empty() && !fits) {
    return fits.error();
  }
  const std::string role = role_word(given);
  Attributes attributes = {{"ticket", args[0]}, {"rsc", resource}};
  if (!role.empty()) {
    attributes.emplace_back("rsc-role", role);
  }
  for (const auto& [name, value] : *options) {
    if (name == "loss-policy" &&
        cib::is_one_of(lower_case(value), {"fence", "stop", "freeze", "demote"})) {
      attributes.emplace_back(name, lower_case(value));
    } else if (name != "id") {
      return name == "loss-policy"
                 ? fail(Errc::invalid_input, "'" + value +
                                                 "' is not a valid loss-policy value, use 'demote',"
                                                 " 'fence', 'freeze', 'stop'")
                 : unknown_option(name, "'id', 'loss-policy'");
    }
  }
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_ticket")) {
    if (!force && args[0] == constraint.attribute("ticket").value() &&
        resource == constraint.attribute("rsc").value() &&
        role == role_word(constraint.attribute("rsc-role").value())) {
      return duplicate(resource + " requires ticket " + args[0], constraint);
    }
  }
  const auto id = chosen_id(
      cib, *options, "ticket-" + args[0] + "-" + resource + (role.empty() ? "" : "-" + role));
  if (!id) {
    return id.error();
  }
  attributes.emplace_back("id", *id);
  CibChange change;
  create_constraint(change, "rsc_ticket", attributes);
  return change;
}

Result<CibChange> delete_colocations(const cib::Document& cib, const std::string& one,
                                     const std::string& other) {
  CibChange change;
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_colocation")) {
    const std::string resource = constraint.attribute("rsc").value();
    const std::string with = constraint.attribute("with-rsc").value();
    if ((resource == one && with == other) || (resource == other && with == one)) {
      remove_element(change.edits, constraint);
    }
  }
  return change.edits.empty()
             ? Result<CibChange>(fail(Errc::not_found,
                                      "No colocation of '" + one + "' and '" + other + "' found"))
             : change;
}

Result<CibChange> delete_orders(const cib::Document& cib, const Strings& resources) {
  CibChange change;
  release_constraints(change, cib, resources, [](const pugi::xml_node& constraint) {
    return std::string_view(constraint.name()) == "rsc_order";
  });
  return change.edits.empty()
             ? Result<CibChange>(
                   fail(Errc::not_found, "No matching resources found in ordering list"))
             : change;
}

Result<CibChange> delete_tickets(const cib::Document& cib, const std::string& ticket,
                                 const std::string& resource) {
  CibChange change;
  release_constraints(change, cib, {resource}, [&](const pugi::xml_node& constraint) {
    return ticket == constraint.attribute("ticket").value();
  });
  return change.edits.empty()
             ? Result<CibChange>(fail(Errc::not_found, "no matching ticket constraint found"))
             : change;
}

Result<CibChange> delete_constraints(const cib::Document& cib, const Strings& ids,
                                     std::string_view tag) {
  CibChange change;
  Strings lost;
  for (const std::string& id : ids) {
    const pugi::xml_node all = section(cib, "constraints");
    pugi::xml_node found = all.find_node([&](const pugi::xml_node& node) {
      return id == node.attribute("id").value() &&
             (tag.empty() ? std::string_view(node.name()) == "rule" || node.parent() == all
                          : node.name() == tag);
    });
    if (!found) {
      lost.push_back("Unable to find constraint - '" + id + "'");
      continue;
    }
    const pugi::xml_node around = found.parent();
    if (std::string_view(around.name()) == "rsc_location" && !found.next_sibling("rule") &&
        !found.previous_sibling("rule")) {
      found = around;  // It would be empty without its only rule.
    }
    remove_element(change.edits, found);
  }
  if (!lost.empty()) {
    return fail(Errc::not_found, join(lost, "\nError: "));
  }
  return change;
}

Result<CibChange> delete_rules(const cib::Document& cib, const Strings& ids) {
  for (const std::string& id : ids) {
    if (std::string_view(find_by_id(cib, id).name()) != "rule") {
      return fail(Errc::not_found, "unable to find rule with id: " + id);
    }
  }
  return delete_constraints(cib, ids);
}

}  // namespace mainstay::cib_edit

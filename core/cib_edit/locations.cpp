// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/locations.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/cib_edit/rule.h"

namespace mainstay::cib_edit {
namespace {

/// Which resources a constraint is for.
struct Subject {
  const char* attribute = "rsc";
  std::string value;
};

Result<Subject> subject_of(const cib::Document& cib, const std::string& word, bool force) {
  const std::size_t percent = word.find('%');
  const std::string kind = percent == std::string::npos ? "" : word.substr(0, percent);
  const std::string value = percent == std::string::npos ? word : word.substr(percent + 1);
  if (kind == "regexp") {
    return Subject{"rsc-pattern", value};
  }
  if (!kind.empty() && kind != "resource") {
    return fail(Errc::invalid_input,
                "'" + kind + "' is not an allowed type for '" + word + "', use regexp, resource");
  }
  const Status fits = check_constrained(cib, value, force);
  return fits ? Result<Subject>(Subject{"rsc", value}) : Result<Subject>(fits.error());
}

/// Replaces an earlier constraint for the same resource and node, and one with the same ID.
void replace_location(CibChange& change, const cib::Document& cib, const Subject& subject,
                      const std::string& node, std::string id, const std::string& score,
                      const Options& options) {
  // A repetition in one command counts once.
  std::erase_if(change.edits, [&](const cib::Edit& edit) {
    return edit.kind == cib::Edit::Kind::create && edit.xml.contains(formatted(" id=\"{}\"", id));
  });
  bool free = !find_by_id(cib, id);
  const std::string role = options.contains("role") ? role_word(options.at("role")) : "";
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_location")) {
    const bool same = subject.value == constraint.attribute(subject.attribute).value() &&
                      node == constraint.attribute("node").value() &&
                      role == role_word(constraint.attribute("role").value()) &&
                      !id_of(constraint).starts_with("cli-");
    if (same || id_of(constraint) == id) {
      free = free || id_of(constraint) == id;
      remove_element(change.edits, constraint);
    }
  }
  id = free ? id : free_id(cib, id);
  Attributes attributes = {
      {"id", id}, {subject.attribute, subject.value}, {"node", node}, {"score", score}};
  attributes.insert(attributes.end(), options.begin(), options.end());
  create_constraint(change, "rsc_location", attributes);
}

Status check_discovery(const std::string& value) {
  return cib::is_one_of(value, {"always", "never", "exclusive"})
             ? Status(Done{})
             : fail(Errc::invalid_input, "invalid resource-discovery value '" + value +
                                             "', allowed values are: always, exclusive, never");
}

/// A CIB without nodes is a file that no cluster has used yet.
Status check_node(const cib::Document& cib, const std::string& node, bool force) {
  return force || is_node_name(cib, node) || node_names(cib).empty()
             ? Status(Done{})
             : fail(Errc::not_found, no_such_node(node).context + ", use --force to override");
}

/// The arguments before the expression.
struct RuleOptions {
  Options options;
  Strings expression;
};

RuleOptions split_rule(const Strings& args, std::initializer_list<std::string_view> known) {
  RuleOptions split;
  auto word = args.begin();
  for (; word != args.end(); ++word) {
    // A number is a score unless it is the name of a node attribute.
    if (check_score(*word) && !parse_rule({word, args.end()}, {.nodes = true})) {
      split.options["score"] = *word;
      continue;
    }
    const std::size_t equals = word->find('=');
    if (equals == std::string::npos || !std::ranges::contains(known, word->substr(0, equals))) {
      break;
    }
    split.options[word->substr(0, equals)] = word->substr(equals + 1);
  }
  split.expression = Strings(word, args.end());
  return split;
}

/// The rule, inside of `constraint`.
Status put_rule(const cib::Document& cib, pugi::xml_node constraint, const RuleOptions& request) {
  const auto value_of = [&](const char* name) {
    const auto found = request.options.find(name);
    return found == request.options.end() ? std::string() : found->second;
  };
  const std::string score = value_of("score");
  const std::string attribute = value_of("score-attribute");
  if (!score.empty() && !attribute.empty()) {
    return fail(Errc::invalid_input, "can not specify both score and score-attribute");
  }
  if (Status fits = check_score(score.empty() ? "0" : score); !fits) {
    return fits;
  }
  const std::string role = value_of("role").empty() ? "" : role_word(value_of("role"));
  if (!value_of("role").empty() && role.empty()) {
    return fail(Errc::invalid_input,
                "invalid role '" + value_of("role") + "', use Started, Promoted or Unpromoted");
  }
  auto rule = parse_rule(request.expression, {.nodes = true});
  if (!rule) {
    return rule.error();
  }
  Rule::Attributes own = {
      attribute.empty()
          ? std::pair<std::string, std::string>("score", score.empty() ? "INFINITY" : score)
          : std::pair<std::string, std::string>("score-attribute", attribute)};
  if (!role.empty()) {
    own.emplace_back("role", role);
  }
  FreshIds ids(cib);
  ids.next(id_of(constraint));
  const std::string id = value_of("id");
  if (!id.empty()) {
    if (Status fits = check_id(id, "rule id"); !fits) {
      return fits;
    }
    if (find_by_id(cib, id)) {
      return fail(Errc::already_exists,
                  "id '" + id + "' is already in use, please specify another one");
    }
  }
  append_rule(constraint, *rule, ids.next(id.empty() ? id_of(constraint) + "-rule" : id), own, ids);
  return Done{};
}

}  // namespace

Result<CibChange> add_location(const cib::Document& cib, const Strings& args, bool force) {
  if (args.size() < 3 || (args[1] != "prefers" && args[1] != "avoids")) {
    return fail(Errc::invalid_input,
                "invalid location constraint. Usage: constraint location RESOURCE prefers|avoids "
                "NODE[=SCORE] [NODE[=SCORE]]…, or constraint location RESOURCE rule …");
  }
  const auto subject = subject_of(cib, args[0], force);
  if (!subject) {
    return subject.error();
  }
  CibChange change;
  for (auto word = args.begin() + 2; word != args.end(); ++word) {
    const std::size_t equals = word->find('=');
    const std::string node = word->substr(0, equals);
    std::string score = equals == std::string::npos ? "INFINITY" : word->substr(equals + 1);
    if (const Status fits = check_score(score); !fits) {
      return fits.error();
    }
    if (const Status known = check_node(cib, node, force); !known) {
      if (node == "score" || check_score(node)) {
        return fail(Errc::not_found,
                    no_such_node(node).context + ". Write the score as NODE=SCORE");
      }
      return known.error();
    }
    if (args[1] == "avoids" && score[0] == '-') {
      score.erase(0, 1);
    } else if (args[1] == "avoids") {
      score.replace(0, score[0] == '+' ? 1 : 0, "-");
    }
    replace_location(change, cib, *subject, node,
                     as_id(formatted("location-{}-{}-{}", subject->value, node, score)), score, {});
  }
  return change;
}

Result<CibChange> add_location_with_id(const cib::Document& cib, const Strings& args, bool force) {
  const bool has_bare_score = args.size() > 3 && !args[3].contains('=');
  if (args.size() < 3) {
    return fail(Errc::invalid_input,
                "invalid location constraint. Usage: constraint location add ID RESOURCE NODE "
                "[score=SCORE] [resource-discovery=…]");
  }
  const auto subject = subject_of(cib, args[1], force);
  if (!subject) {
    return subject.error();
  }
  auto options =
      parse_options(with_named_score({args.begin() + (has_bare_score ? 4 : 3), args.end()}));
  if (!options) {
    return options.error();
  }
  const auto named_score = options->extract("score");
  const std::string score = named_score      ? named_score.mapped()
                            : has_bare_score ? args[3]
                                             : "INFINITY";
  for (const auto& [name, value] : *options) {
    const bool is_role = name == "role" && cib::fits(cib::ValueKind::role, value);
    if (name != "resource-discovery" && !is_role && !force) {
      return fail(Errc::invalid_input, "bad option '" + name + "', use --force to override");
    }
    if (const Status fits = check_discovery(value); name == "resource-discovery" && !fits) {
      return fits.error();
    }
  }
  for (const Status& fits :
       {check_id(args[0], "constraint id"), check_node(cib, args[2], force), check_score(score)}) {
    if (!fits) {
      return fits.error();
    }
  }
  const pugi::xml_node taken = find_by_id(cib, args[0]);
  if (taken && std::string_view(taken.name()) != "rsc_location") {
    return fail(Errc::already_exists, "id '" + args[0] + "' is already in use");
  }
  CibChange change;
  replace_location(change, cib, *subject, args[2], args[0], score, *options);
  return change;
}

Result<CibChange> add_location_rule(const cib::Document& cib, const Strings& args, bool force) {
  const auto subject = subject_of(cib, args.empty() ? "" : args[0], force);
  if (!subject) {
    return subject.error();
  }
  RuleOptions request =
      split_rule(Strings(args.begin() + 2, args.end()),
                 {"id", "role", "score", "score-attribute", "constraint-id", "resource-discovery"});
  Options named;
  if (const auto id = request.options.extract("constraint-id")) {
    named["id"] = id.mapped();
  }
  const auto id = chosen_id(cib, named, as_id("location-" + subject->value));
  if (!id) {
    return id.error();
  }
  pugi::xml_document scratch;
  pugi::xml_node constraint = scratch.append_child("rsc_location");
  constraint.append_attribute("id") = id->c_str();
  constraint.append_attribute(subject->attribute) = subject->value.c_str();
  if (const auto discovery = request.options.extract("resource-discovery")) {
    if (const Status fits = check_discovery(discovery.mapped()); !fits) {
      return fits.error();
    }
    constraint.append_attribute("resource-discovery") = discovery.mapped().c_str();
  }
  if (const Status put = put_rule(cib, constraint, request); !put) {
    return put.error();
  }
  const std::string text = rule_text(constraint.child("rule"));
  for (const pugi::xml_node other : section(cib, "constraints").children("rsc_location")) {
    if (!force && subject->value == other.attribute(subject->attribute).value() &&
        other.child("rule") && rule_text(other.child("rule")) == text) {
      return duplicate(text, other);
    }
  }
  CibChange change;
  create_constraint(change, constraint);
  return change;
}

Result<CibChange> add_rule_to_location(const cib::Document& cib, const Strings& args) {
  const std::string id = args.empty() ? "" : args[0];
  const pugi::xml_node found =
      section(cib, "constraints").find_child_by_attribute("rsc_location", "id", id.c_str());
  if (!found) {
    return fail(Errc::not_found, "Unable to find constraint: " + id);
  }
  pugi::xml_document scratch;
  pugi::xml_node constraint = scratch.append_copy(found);
  // A rule decides instead of them.
  constraint.remove_attribute("score");
  constraint.remove_attribute("node");
  const Status put = put_rule(cib, constraint,
                              split_rule(Strings(args.begin() + 1, args.end()),
                                         {"id", "role", "score", "score-attribute"}));
  if (!put) {
    return put.error();
  }
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::replace;
  edit.path = path_of(found);
  edit.xml = xml_text(constraint);
  CibChange change;
  change.edits.push_back(edit);
  return change;
}

}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/defaults.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/option_check.h"
#include "core/cib_edit/rule.h"

namespace mainstay::cib_edit {
namespace {

pugi::xml_node find_set(const cib::Document& cib, const std::string& section_name,
                        const std::string& id) {
  return section(cib, section_name.c_str())
      .find_child_by_attribute("meta_attributes", "id", id.c_str());
}

Error no_such_set(const std::string& id) {
  return fail(Errc::not_found, "Specified options set '" + id + "' does not exist");
}

Strings warnings_about(const std::string& section_name, const Options& values) {
  Strings warnings = {
      "Defaults do not apply to resources which override them with their own defined values"};
  const Strings doubts = doubts_about(
      section_name == "op_defaults" ? cib::OptionOwner::operation : cib::OptionOwner::resource,
      values);
  warnings.insert(warnings.end(), doubts.begin(), doubts.end());
  return warnings;
}

/// A set with a rule or a score is meant to apply only in some cases.
void require_of_set(CibChange& change, const std::string& section_name, const pugi::xml_node& set,
                    const Options& values) {
  for (const auto& [name, value] : values) {
    if (!value.empty() && !set.child("rule") && !set.attribute("score")) {
      change.assigned.push_back({section_name, "", "meta_attributes", name, value});
    }
  }
}

}  // namespace

Result<CibChange> set_defaults(const cib::Document& cib, const std::string& section_name,
                               const Options& values) {
  CibChange change;
  change.warnings = warnings_about(section_name, values);
  const std::string set_id = section_name + "-meta_attributes";
  if (const pugi::xml_node defaults = section(cib, section_name.c_str())) {
    FreshIds ids(cib);
    assign_values(change, ids, defaults, "meta_attributes", set_id, values);
    return change;
  }
  pugi::xml_document scratch;
  append_nvpairs(scratch.root(), "meta_attributes", free_id(cib, set_id), values);
  if (scratch.first_child()) {
    append_to_section(change.edits, cib, section_name.c_str(), scratch.first_child());
  }
  return change;
}

RuleSubjects subjects_of_defaults(const std::string& section_name) {
  const bool of_operations = section_name == "op_defaults";
  return {.nodes = of_operations, .agents = true, .operations = of_operations};
}

Result<CibChange> create_default_set(const cib::Document& cib, const std::string& section_name,
                                     const Strings& args) {
  const auto rule_word = std::find(args.begin(), args.end(), "rule");
  const auto meta_word = std::find(args.begin(), rule_word, "meta");
  const auto own = parse_options(with_named_score(Strings(args.begin(), meta_word)));
  const auto values =
      parse_options(meta_word == rule_word ? Strings() : Strings(meta_word + 1, rule_word));
  for (const auto* options : {&own, &values}) {
    if (!*options) {
      return options->error();
    }
  }
  const auto id = chosen_id(cib, *own, section_name + "-meta_attributes");
  if (!id) {
    return id.error();
  }
  pugi::xml_document scratch;
  pugi::xml_node set = scratch.append_child("meta_attributes");
  set.append_attribute("id") = id->c_str();
  for (const auto& [name, value] : *own) {
    if (name == "score") {
      if (const Status fits = check_score(value); !fits) {
        return fits.error();
      }
      set.append_attribute("score") = value.c_str();
    } else if (name != "id") {
      return unknown_option(name, "'id', 'score'");
    }
  }
  FreshIds ids(cib);
  ids.next(*id);
  if (rule_word != args.end()) {
    const auto rule =
        parse_rule(Strings(rule_word + 1, args.end()), subjects_of_defaults(section_name));
    if (!rule) {
      return rule.error();
    }
    Rule::Attributes own_attributes = {{"score", "INFINITY"}};
    if (rule->attributes.empty()) {
      own_attributes.emplace_back("boolean-op", "and");
    }
    append_rule(set, *rule, ids.next(*id + "-rule"), own_attributes, ids);
  }
  for (const auto& [name, value] : *values) {
    pugi::xml_node pair = set.append_child("nvpair");
    pair.append_attribute("id") = ids.next(*id + "-" + name).c_str();
    pair.append_attribute("name") = name.c_str();
    pair.append_attribute("value") = value.c_str();
  }
  CibChange change;
  change.warnings = warnings_about(section_name, *values);
  append_to_section(change.edits, cib, section_name.c_str(), set);
  require_of_set(change, section_name, set, *values);
  return change;
}

Result<CibChange> update_default_set(const cib::Document& cib, const std::string& section_name,
                                     const Strings& args) {
  const std::string id = args.empty() ? "" : args[0];
  const pugi::xml_node set = find_set(cib, section_name, id);
  if (!set) {
    return no_such_set(id);
  }
  const auto first = args.begin() + (args.size() > 1 && args[1] == "meta" ? 2 : 1);
  const auto values = parse_options(Strings(first, args.end()));
  if (!values) {
    return values.error();
  }
  CibChange change;
  change.warnings = warnings_about(section_name, *values);
  FreshIds ids(cib);
  change_nvpairs(change.edits, ids, set, *values);
  require_of_set(change, section_name, set, *values);
  return change;
}

Result<CibChange> delete_default_sets(const cib::Document& cib, const std::string& section_name,
                                      const Strings& ids) {
  CibChange change;
  for (const std::string& id : ids) {
    const pugi::xml_node set = find_set(cib, section_name, id);
    if (!set) {
      return no_such_set(id);
    }
    remove_element(change.edits, set);
  }
  return change;
}

}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/resource_sets.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"

namespace mainstay::cib_edit {
namespace {

using cib::fits;
using cib::ValueKind;

struct Set {
  Strings resources;
  Options options;
};

/// The value as the CIB spells it. Empty if it is invalid.
std::string normalized_value(const std::string& name, const std::string& value) {
  const auto if_valid = [&value](bool is_valid) { return is_valid ? value : ""; };
  if (name == "role") {
    return role_word(value);
  }
  if (name == "kind") {
    return kind_word(value);
  }
  if (name == "loss-policy") {
    const std::string policy = lower_case(value);
    return cib::is_one_of(policy, {"fence", "stop", "freeze", "demote"}) ? policy : "";
  }
  if (name == "ordering") {
    return if_valid(cib::is_one_of(value, {"group", "listed"}));
  }
  if (cib::is_one_of(name, {"influence", "require-all", "sequential", "symmetrical"})) {
    return if_valid(fits(ValueKind::boolean, value));
  }
  return if_valid(name != "action" || fits(ValueKind::order_action, value));
}

/// For the options of a set or of a whole constraint.
Status normalize_options(Options& options, const Strings& known) {
  for (auto& [name, value] : options) {
    if (!std::ranges::contains(known, name)) {
      return unknown_option(name, quoted_list(known));
    }
    if (Status score = check_score(value); name == "score" && !score) {
      return score;
    }
    std::string normalized = normalized_value(name, value);
    if (normalized.empty()) {
      return fail(Errc::invalid_input, formatted("'{}' is not a valid {} value", value, name));
    }
    value = std::move(normalized);
  }
  return Done{};
}

Result<Set> read_set(const cib::Document& cib, const Strings& args, bool force) {
  Set set;
  Strings options;
  for (const std::string& word : args) {
    (word.contains('=') ? options : set.resources).push_back(word);
  }
  if (set.resources.empty()) {
    return fail(Errc::invalid_input,
                "invalid resource set. Expected: set RESOURCE [RESOURCE]… [NAME=VALUE]… [set …] "
                "[setoptions NAME=VALUE…]");
  }
  for (const std::string& id : set.resources) {
    if (const Status usable = check_constrained(cib, id, force); !usable) {
      return usable.error();
    }
  }
  auto read = parse_options(options);
  if (!read) {
    return read.error();
  }
  if (const Status valid = normalize_options(
          *read, {"action", "kind", "ordering", "require-all", "role", "score", "sequential"});
      !valid) {
    return valid.error();
  }
  set.options = std::move(*read);
  return set;
}

/// Of a whole constraint.
Status normalize_set_options(std::string_view tag, Options& options) {
  const Strings known =
      tag == "rsc_order"        ? Strings{"id", "kind", "require-all", "score", "symmetrical"}
      : tag == "rsc_colocation" ? Strings{"id", "influence", "node-attribute", "score"}
                                : Strings{"id", "loss-policy", "ticket"};
  if (Status valid = normalize_options(options, known); !valid) {
    return valid;
  }
  return tag == "rsc_ticket" && !options.contains("ticket")
             ? fail(Errc::invalid_input, "required option 'ticket' is missing")
             : Status(Done{});
}

std::vector<Strings> sets_of(const pugi::xml_node& constraint) {
  std::vector<Strings> sets;
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    sets.emplace_back();
    for (const pugi::xml_node reference : set.children("resource_ref")) {
      sets.back().push_back(id_of(reference));
    }
  }
  return sets;
}

std::string id_for_sets(std::string_view tag, const std::vector<Set>& sets) {
  std::string id = std::string(tag.substr(4)) + "_set_";
  int named = 0;
  for (const Set& set : sets) {
    for (const std::string& resource : set.resources) {
      id += named++ < 3 ? std::string{resource.front(), resource.back()} : "";
    }
  }
  return id;
}

}  // namespace

Result<CibChange> add_resource_sets(const cib::Document& cib, const char* tag, const Strings& args,
                                    bool force) {
  const auto end = std::find(args.begin(), args.end(), "setoptions");
  std::vector<Set> sets;
  for (auto word = args.begin();;) {
    const auto next = std::find(word, end, "set");
    auto set = read_set(cib, Strings(word, next), force);
    if (!set) {
      return set.error();
    }
    sets.push_back(std::move(*set));
    if (next == end) {
      break;
    }
    word = next + 1;
  }
  auto options =
      parse_options(end == args.end() ? Strings() : with_named_score({end + 1, args.end()}));
  if (!options) {
    return options.error();
  }
  if (const Status fitting = normalize_set_options(tag, *options); !fitting) {
    return fitting.error();
  }
  const auto id = chosen_id(cib, *options, id_for_sets(tag, sets));
  if (!id) {
    return id.error();
  }
  if (std::string_view(tag) == "rsc_colocation") {
    options->emplace("score", "INFINITY");
  }
  pugi::xml_document scratch;
  pugi::xml_node constraint = scratch.append_child(tag);
  constraint.append_attribute("id") = id->c_str();
  const auto set_attributes = [](pugi::xml_node element, const Options& values) {
    for (const auto& [name, value] : values) {
      if (name != "id") {
        element.append_attribute(name.c_str()) = value.c_str();
      }
    }
  };
  set_attributes(constraint, *options);
  FreshIds ids(cib);
  ids.next(*id);
  for (const Set& set : sets) {
    pugi::xml_node element = constraint.append_child("resource_set");
    element.append_attribute("id") = ids.next(*id + "_set").c_str();
    set_attributes(element, set.options);
    for (const std::string& resource : set.resources) {
      element.append_child("resource_ref").append_attribute("id") = resource.c_str();
    }
  }
  for (const pugi::xml_node other : section(cib, "constraints").children(tag)) {
    if (!force && sets_of(other) == sets_of(constraint) &&
        std::string_view(other.attribute("ticket").value()) ==
            constraint.attribute("ticket").value()) {
      return duplicate("constraint with the same resource sets", other);
    }
  }
  CibChange change;
  create_constraint(change, constraint);
  return change;
}

void release_constraints(CibChange& change, const cib::Document& cib, const Strings& resources,
                         const std::function<bool(const pugi::xml_node&)>& is_meant) {
  const auto goes = [&](const pugi::xml_node& reference) {
    return std::ranges::contains(resources, id_of(reference));
  };
  for (const pugi::xml_node constraint : constraints_on(cib, resources)) {
    if (is_meant && !is_meant(constraint)) {
      continue;
    }
    CibChange fewer;
    bool any_left = false;
    for (const pugi::xml_node set : constraint.children("resource_set")) {
      const auto references = set.children("resource_ref");
      if (std::all_of(references.begin(), references.end(), goes)) {
        fewer.messages.push_back("Removing set " + id_of(set));
        remove_element(fewer.edits, set);
        continue;
      }
      any_left = true;
      for (const pugi::xml_node reference : references) {
        if (goes(reference)) {
          fewer.messages.push_back("Removing " + id_of(reference) + " from set " + id_of(set));
          cib::Edit edit;
          edit.kind = cib::Edit::Kind::remove;
          edit.path = path_of(set) + "/resource_ref[@id='" + id_of(reference) + "']";
          fewer.edits.push_back(edit);
        }
      }
    }
    if (!any_left) {
      fewer = {};
      fewer.messages.push_back("Removing Constraint - " + id_of(constraint));
      remove_element(fewer.edits, constraint);
    }
    change.edits.insert(change.edits.end(), fewer.edits.begin(), fewer.edits.end());
    change.messages.insert(change.messages.end(), fewer.messages.begin(), fewer.messages.end());
  }
}

}  // namespace mainstay::cib_edit

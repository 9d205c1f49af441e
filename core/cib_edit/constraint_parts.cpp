// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/constraint_parts.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

Status check_constrained(const cib::Document& cib, const std::string& id, bool force) {
  const pugi::xml_node resource = find_resource(cib, id);
  if (!resource) {
    return cib::is_one_of(find_by_id(cib, id).name(), {"tag", "template"})
               ? Status(Done{})
               : fail(Errc::not_found, "Resource '" + id + "' does not exist");
  }
  const pugi::xml_node outer = outermost(resource);
  if (!force && outer != resource && std::string_view(outer.name()) != "group") {
    return fail(Errc::invalid_input,
                id + " is a " + outer.name() + " resource, you should use the " + outer.name() +
                    " id: " + id_of(outer) + " when adding constraints, use --force to override");
  }
  return Done{};
}

Result<std::string> chosen_id(const cib::Document& cib, const Options& options,
                              const std::string& wanted) {
  const auto given = options.find("id");
  if (given == options.end()) {
    return free_id(cib, wanted);
  }
  auto fits = check_id(given->second, "constraint id");
  if (!fits) {
    return fits.error();
  }
  if (find_by_id(cib, given->second)) {
    return fail(Errc::already_exists, "id '" + given->second + "' is already in use");
  }
  return given->second;
}

Error unknown_option(const std::string& name, const std::string& known) {
  return fail(Errc::invalid_input, "invalid option '" + name + "', allowed options are: " + known);
}

Status check_score(const std::string& score) {
  return cib::fits(cib::ValueKind::count, score)
             ? Status(Done{})
             : fail(Errc::invalid_input,
                    "invalid score '" + score + "', use integer or INFINITY or -INFINITY");
}

Strings with_named_score(Strings options) {
  for (std::string& word : options) {
    if (check_score(word)) {
      word.insert(0, "score=");
    }
  }
  return options;
}

std::string kind_word(std::string_view word) {
  for (const std::string_view kind : cib::words_of(cib::ValueKind::order_kind)) {
    if (equal_ignoring_case(word, kind)) {
      return std::string(kind);
    }
  }
  return {};
}

std::string role_word(std::string_view word) {
  for (const std::string_view role :
       {"Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"}) {
    if (equal_ignoring_case(word, role)) {
      return role == "Master" ? "Promoted" : role == "Slave" ? "Unpromoted" : std::string(role);
    }
  }
  return {};
}

void create_constraint(CibChange& change, const char* tag, const Attributes& attributes) {
  pugi::xml_document scratch;
  pugi::xml_node element = scratch.append_child(tag);
  for (const auto& [name, value] : attributes) {
    element.append_attribute(name.c_str()) = value.c_str();
  }
  create_constraint(change, element);
}

void create_constraint(CibChange& change, const pugi::xml_node& constraint) {
  cib::Edit edit;
  edit.path = "/cib/configuration/constraints";
  edit.xml = xml_text(constraint);
  change.edits.push_back(edit);
}

Error duplicate(const std::string& described, const pugi::xml_node& existing) {
  return fail(Errc::already_exists,
              "duplicate constraint already exists, use --force to override\n  " + described +
                  " (id:" + id_of(existing) + ")");
}

}  // namespace mainstay::cib_edit

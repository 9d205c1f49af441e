// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/constraint_parts.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

Status check_constrained(const cib::Document& cib, const std::string& id, bool force) {
  const pugi::xml_node resource = find_resource(cib, id);
  if (!resource) {
    return fail(Errc::not_found, "Resource '" + id + "' does not exist");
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

std::string role_word(std::string_view word) {
  for (const std::string_view role :
       {"Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"}) {
    if (word.size() == role.size() &&
        std::equal(word.begin(), word.end(), role.begin(),
                   [](char a, char b) { return (a | 0x20) == (b | 0x20); })) {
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

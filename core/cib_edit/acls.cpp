// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/acls.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

pugi::xml_node find_in_acls(const cib::Document& cib, const char* tag, const std::string& id) {
  return section(cib, "acls").find_child_by_attribute(tag, "id", id.c_str());
}

Error no_such_role(const std::string& id) {
  return fail(Errc::not_found, "ACL role '" + id + "' does not exist");
}

/// "read xpath /cib write id VIP".
Status append_permissions(const cib::Document& cib, pugi::xml_node role, const std::string& role_id,
                          const Words& words) {
  if (words.size() % 3 != 0) {
    return fail(Errc::invalid_input, "write read|write|deny xpath|id WHAT");
  }
  FreshIds ids(cib);
  for (auto word = words.begin(); word != words.end(); word += 3) {
    const std::string& kind = word[0];
    const std::string& scope = word[1];
    if (!cib::is_one_of(kind, {"read", "write", "deny"}) ||
        !cib::is_one_of(scope, {"xpath", "id"})) {
      return fail(Errc::invalid_input, "write read|write|deny xpath|id WHAT");
    }
    if (scope == "id" && !find_by_id(cib, word[2])) {
      return fail(Errc::not_found, "id '" + word[2] + "' does not exist");
    }
    pugi::xml_node permission = role.append_child("acl_permission");
    permission.append_attribute("id") = ids.next(formatted("{}-{}", role_id, kind)).c_str();
    permission.append_attribute("kind") = kind.c_str();
    permission.append_attribute(scope == "id" ? "reference" : "xpath") = word[2].c_str();
  }
  return Done{};
}

/// "ROLE [to|from] [user|group] NAME".
struct Assignment {
  std::string role;
  const char* tag = nullptr;  ///< null: whoever has that name
  std::string name;
};

Result<Assignment> read_assignment(const Words& words, std::string_view preposition) {
  Words rest = words;
  if (rest.size() > 2 && rest[1] == preposition) {
    rest.erase(rest.begin() + 1);
  }
  Assignment asked;
  if (rest.size() == 3 && cib::is_one_of(rest[1], {"user", "group"})) {
    asked.tag = rest[1] == "user" ? "acl_target" : "acl_group";
    rest.erase(rest.begin() + 1);
  }
  if (rest.size() != 2) {
    return fail(Errc::invalid_input,
                "write ROLE " + std::string(preposition) + " [user|group] NAME");
  }
  asked.role = rest[0];
  asked.name = rest[1];
  return asked;
}

pugi::xml_node holder_of(const cib::Document& cib, const Assignment& asked) {
  for (const char* tag : {"acl_target", "acl_group"}) {
    const pugi::xml_node found = find_in_acls(cib, tag, asked.name);
    if (found && (asked.tag == nullptr || std::string_view(tag) == asked.tag)) {
      return found;
    }
  }
  return {};
}

void remove_role_of(cib::Change& change, const pugi::xml_node& holder, const std::string& role,
                    Emptied emptied) {
  if (emptied == Emptied::go && holder.first_child() == holder.last_child()) {
    remove_element(change, holder);
    return;
  }
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::remove;
  edit.path = path_of(holder) + "/role[@id='" + role + "']";
  change.push_back(edit);
}

}  // namespace

Result<CibChange> create_acl_role(const cib::Document& cib, const Words& words) {
  if (words.empty()) {
    return fail(Errc::invalid_input, "write acl role create ROLE [description=TEXT] …");
  }
  if (const Status usable = check_id(words[0], "ACL role"); !usable) {
    return usable.error();
  }
  if (find_by_id(cib, words[0])) {
    return fail(Errc::already_exists, "'" + words[0] + "' already exists");
  }
  pugi::xml_document scratch;
  pugi::xml_node role = scratch.append_child("acl_role");
  role.append_attribute("id") = words[0].c_str();
  auto rest = words.begin() + 1;
  constexpr std::string_view kDescription = "description=";
  if (rest != words.end() && rest->starts_with(kDescription)) {
    role.append_attribute("description") = (rest++)->substr(kDescription.size()).c_str();
  }
  if (const Status done = append_permissions(cib, role, words[0], Words(rest, words.end()));
      !done) {
    return done.error();
  }
  CibChange change;
  append_to_section(change.edits, cib, "acls", role);
  return change;
}

Result<CibChange> add_acl_permissions(const cib::Document& cib, const Words& words) {
  const std::string id = words.empty() ? "" : words[0];
  const pugi::xml_node role = find_in_acls(cib, "acl_role", id);
  if (words.size() < 4) {
    return fail(Errc::invalid_input, "write ROLE read|write|deny xpath|id WHAT");
  }
  if (!role) {
    return create_acl_role(cib, words);
  }
  pugi::xml_document scratch;
  const Status done = append_permissions(cib, scratch.append_child("acl_role"), id,
                                         Words(words.begin() + 1, words.end()));
  if (!done) {
    return done.error();
  }
  CibChange change;
  for (const pugi::xml_node permission : scratch.first_child().children()) {
    cib::Edit edit;
    edit.path = path_of(role);
    edit.xml = xml_text(permission);
    change.edits.push_back(edit);
  }
  return change;
}

Result<CibChange> delete_acl_permission(const cib::Document& cib, const std::string& id) {
  const pugi::xml_node found = find_by_id(cib, id);
  if (!found || std::string_view(found.name()) != "acl_permission") {
    return fail(Errc::not_found, "ACL permission '" + id + "' does not exist");
  }
  CibChange change;
  remove_element(change.edits, found);
  return change;
}

void release_acl_permissions(CibChange& change, const cib::Document& cib, const Words& ids) {
  for (const pugi::xml_node role : section(cib, "acls").children("acl_role")) {
    for (const pugi::xml_node permission : role.children("acl_permission")) {
      if (std::find(ids.begin(), ids.end(), permission.attribute("reference").value()) !=
          ids.end()) {
        remove_element(change.edits, permission);
      }
    }
  }
}

Result<CibChange> delete_acl_role(const cib::Document& cib, const std::string& id,
                                  Emptied emptied) {
  const pugi::xml_node role = find_in_acls(cib, "acl_role", id);
  if (!role) {
    return no_such_role(id);
  }
  CibChange change;
  for (const pugi::xml_node holder : section(cib, "acls").children()) {
    if (holder.find_child_by_attribute("role", "id", id.c_str())) {
      remove_role_of(change.edits, holder, id, emptied);
    }
  }
  remove_element(change.edits, role);
  return change;
}

Result<CibChange> create_acl_holder(const cib::Document& cib, const char* tag, const Words& words) {
  if (words.empty()) {
    return fail(Errc::invalid_input, "wants a name and, at choice, roles");
  }
  if (find_by_id(cib, words[0])) {
    return fail(Errc::already_exists, "'" + words[0] + "' already exists");
  }
  pugi::xml_document scratch;
  pugi::xml_node holder = scratch.append_child(tag);
  holder.append_attribute("id") = words[0].c_str();
  for (auto role = words.begin() + 1; role != words.end(); ++role) {
    if (!find_in_acls(cib, "acl_role", *role)) {
      return no_such_role(*role);
    }
    if (std::find(words.begin() + 1, role, *role) != role) {
      return fail(Errc::invalid_input, "Role '" + *role + "' is named twice");
    }
    holder.append_child("role").append_attribute("id") = role->c_str();
  }
  CibChange change;
  append_to_section(change.edits, cib, "acls", holder);
  return change;
}

Result<CibChange> delete_acl_holder(const cib::Document& cib, const char* tag,
                                    const std::string& name) {
  const pugi::xml_node holder = find_in_acls(cib, tag, name);
  if (!holder) {
    return fail(Errc::not_found,
                (std::string_view(tag) == "acl_target" ? "ACL user '" : "ACL group '") + name +
                    "' does not exist");
  }
  CibChange change;
  remove_element(change.edits, holder);
  return change;
}

Result<CibChange> assign_acl_role(const cib::Document& cib, const Words& words) {
  const auto asked = read_assignment(words, "to");
  if (!asked) {
    return asked.error();
  }
  if (!find_in_acls(cib, "acl_role", asked->role)) {
    return no_such_role(asked->role);
  }
  const pugi::xml_node holder = holder_of(cib, *asked);
  if (!holder) {
    return fail(Errc::not_found, "ACL user or group '" + asked->name + "' does not exist");
  }
  if (holder.find_child_by_attribute("role", "id", asked->role.c_str())) {
    return fail(Errc::already_exists,
                "Role '" + asked->role + "' is already assigned to '" + asked->name + "'");
  }
  pugi::xml_document scratch;
  scratch.append_child("role").append_attribute("id") = asked->role.c_str();
  cib::Edit edit;
  edit.path = path_of(holder);
  edit.xml = xml_text(scratch.first_child());
  CibChange change;
  change.edits.push_back(edit);
  return change;
}

Result<CibChange> unassign_acl_role(const cib::Document& cib, const Words& words, Emptied emptied) {
  const auto asked = read_assignment(words, "from");
  if (!asked) {
    return asked.error();
  }
  const pugi::xml_node holder = holder_of(cib, *asked);
  if (!holder || !holder.find_child_by_attribute("role", "id", asked->role.c_str())) {
    return fail(Errc::not_found,
                "Role '" + asked->role + "' is not assigned to '" + asked->name + "'");
  }
  CibChange change;
  remove_role_of(change.edits, holder, asked->role, emptied);
  return change;
}

}  // namespace mainstay::cib_edit

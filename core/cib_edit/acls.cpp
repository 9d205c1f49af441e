// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/acls.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/text.h"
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
                          const Strings& args) {
  if (args.size() % 3 != 0) {
    return fail(
        Errc::invalid_input,
        "invalid permission. Specify each permission as: read|write|deny xpath|id XPATH|ID");
  }
  FreshIds ids(cib);
  for (auto word = args.begin(); word != args.end(); word += 3) {
    const std::string kind = lower_case(word[0]);
    const std::string scope = lower_case(word[1]);
    if (!cib::is_one_of(kind, {"read", "write", "deny"}) ||
        !cib::is_one_of(scope, {"xpath", "id"})) {
      return fail(
          Errc::invalid_input,
          "invalid permission. Specify each permission as: read|write|deny xpath|id XPATH|ID");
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
  const char* tag = nullptr;  ///< null: any element with that name
  std::string name;
};

Result<Assignment> read_assignment(const Strings& args, std::string_view preposition) {
  Strings rest = args;
  if (rest.size() > 2 && rest[1] == preposition) {
    rest.erase(rest.begin() + 1);
  }
  Assignment request;
  if (rest.size() == 3 && cib::is_one_of(rest[1], {"user", "group"})) {
    request.tag = rest[1] == "user" ? "acl_target" : "acl_group";
    rest.erase(rest.begin() + 1);
  }
  if (rest.size() != 2) {
    return fail(Errc::invalid_input, "invalid arguments. Expected: ROLE " +
                                         std::string(preposition) + " [user|group] NAME");
  }
  request.role = rest[0];
  request.name = rest[1];
  return request;
}

pugi::xml_node holder_of(const cib::Document& cib, const Assignment& request) {
  for (const char* tag : {"acl_target", "acl_group"}) {
    const pugi::xml_node found = find_in_acls(cib, tag, request.name);
    if (found && (request.tag == nullptr || std::string_view(tag) == request.tag)) {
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

Result<CibChange> create_acl_role(const cib::Document& cib, const Strings& args) {
  if (args.empty()) {
    return fail(Errc::invalid_input,
                "a role ID is required. Usage: acl role create ROLE [description=TEXT] …");
  }
  if (const Status usable = check_id(args[0], "ACL role"); !usable) {
    return usable.error();
  }
  if (find_by_id(cib, args[0])) {
    return fail(Errc::already_exists, "'" + args[0] + "' already exists");
  }
  pugi::xml_document scratch;
  pugi::xml_node role = scratch.append_child("acl_role");
  role.append_attribute("id") = args[0].c_str();
  auto rest = args.begin() + 1;
  constexpr std::string_view kDescription = "description=";
  if (rest != args.end() && rest->starts_with(kDescription)) {
    role.append_attribute("description") = (rest++)->substr(kDescription.size()).c_str();
  }
  if (const Status done = append_permissions(cib, role, args[0], Strings(rest, args.end()));
      !done) {
    return done.error();
  }
  CibChange change;
  append_to_section(change.edits, cib, "acls", role);
  return change;
}

Result<CibChange> add_acl_permissions(const cib::Document& cib, const Strings& args) {
  const std::string id = args.empty() ? "" : args[0];
  const pugi::xml_node role = find_in_acls(cib, "acl_role", id);
  if (args.size() < 4) {
    return fail(
        Errc::invalid_input,
        "a role and a permission are required. Expected: ROLE read|write|deny xpath|id XPATH|ID");
  }
  if (!role) {
    return create_acl_role(cib, args);
  }
  pugi::xml_document scratch;
  const Status done = append_permissions(cib, scratch.append_child("acl_role"), id,
                                         Strings(args.begin() + 1, args.end()));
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

void release_acl_permissions(CibChange& change, const cib::Document& cib, const Strings& ids) {
  for (const pugi::xml_node role : section(cib, "acls").children("acl_role")) {
    for (const pugi::xml_node permission : role.children("acl_permission")) {
      if (std::ranges::contains(ids, permission.attribute("reference").value())) {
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

Result<CibChange> create_acl_holder(const cib::Document& cib, const char* tag,
                                    const Strings& args) {
  if (args.empty()) {
    return fail(Errc::invalid_input,
                "a user or group name is required, optionally followed by roles");
  }
  if (find_by_id(cib, args[0])) {
    return fail(Errc::already_exists, "'" + args[0] + "' already exists");
  }
  pugi::xml_document scratch;
  pugi::xml_node holder = scratch.append_child(tag);
  holder.append_attribute("id") = args[0].c_str();
  for (auto role = args.begin() + 1; role != args.end(); ++role) {
    if (!find_in_acls(cib, "acl_role", *role)) {
      return no_such_role(*role);
    }
    if (std::find(args.begin() + 1, role, *role) != role) {
      return fail(Errc::invalid_input, "Role '" + *role + "' is specified more than once");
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

Result<CibChange> assign_acl_role(const cib::Document& cib, const Strings& args) {
  const auto request = read_assignment(args, "to");
  if (!request) {
    return request.error();
  }
  if (!find_in_acls(cib, "acl_role", request->role)) {
    return no_such_role(request->role);
  }
  const pugi::xml_node holder = holder_of(cib, *request);
  if (!holder) {
    return fail(Errc::not_found, "ACL user or group '" + request->name + "' does not exist");
  }
  if (holder.find_child_by_attribute("role", "id", request->role.c_str())) {
    return fail(Errc::already_exists,
                "Role '" + request->role + "' is already assigned to '" + request->name + "'");
  }
  pugi::xml_document scratch;
  scratch.append_child("role").append_attribute("id") = request->role.c_str();
  cib::Edit edit;
  edit.path = path_of(holder);
  edit.xml = xml_text(scratch.first_child());
  CibChange change;
  change.edits.push_back(edit);
  return change;
}

Result<CibChange> unassign_acl_role(const cib::Document& cib, const Strings& args,
                                    Emptied emptied) {
  const auto request = read_assignment(args, "from");
  if (!request) {
    return request.error();
  }
  const pugi::xml_node holder = holder_of(cib, *request);
  if (!holder || !holder.find_child_by_attribute("role", "id", request->role.c_str())) {
    return fail(Errc::not_found,
                "Role '" + request->role + "' is not assigned to '" + request->name + "'");
  }
  CibChange change;
  remove_role_of(change.edits, holder, request->role, emptied);
  return change;
}

}  // namespace mainstay::cib_edit

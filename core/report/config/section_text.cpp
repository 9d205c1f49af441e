// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/section_text.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::report {
namespace {

std::string tag_lines(const pugi::xml_node& tag) {
  std::string text = cib_edit::id_of(tag) + "\n";
  for (const pugi::xml_node reference : tag.children("obj_ref")) {
    text += "  " + cib_edit::id_of(reference) + "\n";
  }
  return text;
}

std::string holder_lines(const char* kind, const pugi::xml_node& holder) {
  std::string roles;
  for (const pugi::xml_node role : holder.children("role")) {
    roles += " " + cib_edit::id_of(role);
  }
  return formatted("{}: {}\n  Roles:{}\n", kind, cib_edit::id_of(holder), roles);
}

std::string role_lines(const pugi::xml_node& role) {
  std::string text = formatted("Role: {}\n", cib_edit::id_of(role));
  if (role.attribute("description")) {
    text += formatted("  Description: {}\n", role.attribute("description").value());
  }
  for (const pugi::xml_node permission : role.children("acl_permission")) {
    const char* const scope = permission.attribute("xpath") ? "xpath" : "reference";
    text += formatted("  Permission: {} {} {} ({})\n", permission.attribute("kind").value(),
                      scope[0] == 'x' ? "xpath" : "id", permission.attribute(scope).value(),
                      cib_edit::id_of(permission));
  }
  return text;
}

std::string pairs_line(const pugi::xml_node& part, const char* set_tag,
                       const std::string& heading) {
  std::string text;
  for (const pugi::xml_node pair : part.child(set_tag).children("nvpair")) {
    text += formatted(" {}={}", pair.attribute("name").value(), pair.attribute("value").value());
  }
  return text.empty() ? text : heading + text + "\n";
}

std::string alert_lines(const pugi::xml_node& part, const char* kind, const char* main,
                        const std::string& indent) {
  std::string text = formatted("{}{}: {} ({}={})\n", indent, kind, cib_edit::id_of(part), main,
                               part.attribute(main).value());
  if (part.attribute("description")) {
    text += formatted("{} Description: {}\n", indent, part.attribute("description").value());
  }
  text += pairs_line(part, "instance_attributes", indent + " Options:");
  text += pairs_line(part, "meta_attributes", indent + " Meta options:");
  if (part.child("recipient")) {
    text += indent + " Recipients:\n";
  }
  for (const pugi::xml_node recipient : part.children("recipient")) {
    text += alert_lines(recipient, "Recipient", "value", indent + "  ");
  }
  return text;
}

}  // namespace

Result<std::string> tag_text(const cib::Document& cib, const Strings& ids) {
  const pugi::xml_node tags = cib_edit::section(cib, "tags");
  std::string text;
  for (const std::string& id : ids) {
    const pugi::xml_node tag = tags.find_child_by_attribute("tag", "id", id.c_str());
    if (!tag) {
      return fail(Errc::not_found, "tag '" + id + "' does not exist");
    }
    text += tag_lines(tag);
  }
  if (ids.empty()) {
    for (const pugi::xml_node tag : tags.children("tag")) {
      text += tag_lines(tag);
    }
  }
  return text.empty() ? " No tags defined\n" : text;
}

std::string acl_text(const cib::Document& cib) {
  const bool enabled = cib::Settings(cib).cluster().enable_acl;
  std::string text = enabled ? "ACLs are enabled\n\n"
                             : "ACLs are disabled, run 'mainstay acl enable' to enable\n\n";
  const pugi::xml_node acls = cib_edit::section(cib, "acls");
  for (const pugi::xml_node user : acls.children("acl_target")) {
    text += holder_lines("User", user);
  }
  for (const pugi::xml_node group : acls.children("acl_group")) {
    text += holder_lines("Group", group);
  }
  for (const pugi::xml_node role : acls.children("acl_role")) {
    text += role_lines(role);
  }
  return text;
}

std::string alert_text(const cib::Document& cib) {
  std::string text = "Alerts:\n";
  const pugi::xml_node alerts = cib_edit::section(cib, "alerts");
  for (const pugi::xml_node alert : alerts.children("alert")) {
    text += alert_lines(alert, "Alert", "path", " ");
  }
  return alerts.child("alert") ? text : text + " No alerts defined\n";
}

}  // namespace mainstay::report

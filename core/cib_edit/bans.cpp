// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/bans.h"

#include <pugixml.hpp>

#include "core/base/time.h"
#include "core/cib/date.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/cib_edit/remote_nodes.h"

namespace mainstay::cib_edit {
namespace {

struct Place {
  std::string id;
  std::string resource;
  std::string node;
  std::string score;
  Strings rule_ids;  ///< of the rule, and of its expressions for the node and the time
  BannedRole role = BannedRole::any;
};

const char* text_of(BannedRole role) {
  return role == BannedRole::promoted ? "Promoted" : "Started";
}

/// With an end it is a rule, as crm_resource writes it.
Result<CibChange> place(const cib::Document& cib, const Place& wanted,
                        const std::optional<WallTime>& until) {
  if (!find_resource(cib, wanted.resource)) {
    return fail(Errc::not_found,
                "bundle/clone/group/resource '" + wanted.resource + "' does not exist");
  }
  if (!is_node_name(cib, wanted.node)) {
    return no_such_node(wanted.node);
  }
  CibChange change;
  if (const pugi::xml_node old = find_by_id(cib, wanted.id)) {
    remove_element(change.edits, old);
  }
  if (!until) {
    create_constraint(change, "rsc_location",
                      {{"id", wanted.id},
                       {"rsc", wanted.resource},
                       {"role", text_of(wanted.role)},
                       {"node", wanted.node},
                       {"score", wanted.score}});
    return change;
  }
  pugi::xml_document scratch;
  const auto append = [](pugi::xml_node parent, const char* tag, const Attributes& attributes) {
    pugi::xml_node element = parent.append_child(tag);
    for (const auto& [name, value] : attributes) {
      element.append_attribute(name.c_str()) = value.c_str();
    }
    return element;
  };
  const pugi::xml_node constraint =
      append(scratch.root(), "rsc_location",
             {{"id", wanted.id}, {"rsc", wanted.resource}, {"role", text_of(wanted.role)}});
  const pugi::xml_node rule =
      append(constraint, "rule",
             {{"id", wanted.rule_ids[0]}, {"score", wanted.score}, {"boolean-op", "and"}});
  append(rule, "expression",
         {{"id", wanted.rule_ids[1]},
          {"attribute", "#uname"},
          {"operation", "eq"},
          {"value", wanted.node},
          {"type", "string"}});
  append(rule, "date_expression",
         {{"id", wanted.rule_ids[2]}, {"operation", "lt"}, {"end", iso_text({*until})}});
  create_constraint(change, constraint);
  change.messages.push_back("Migration will take effect until: " + iso_text({*until}));
  return change;
}

std::string ban_id(const std::string& resource, const std::string& node) {
  return "cli-ban-" + resource + "-on-" + node;
}

std::string pause_id(const std::string& resource, const std::string& node) {
  return ban_id(resource, node) + kRestartSuffix;
}

std::string preference_id(const std::string& resource) {
  return "cli-prefer-" + resource;
}

std::string move_id(const std::string& resource, const std::string& from, const std::string& to) {
  return (to.empty() ? ban_id(resource, from) : preference_id(resource)) + kMoveSuffix;
}

std::string node_of(const pugi::xml_node& constraint) {
  return constraint.attribute("node")
             ? constraint.attribute("node").value()
             : constraint.child("rule").child("expression").attribute("value").value();
}

/// Whose time is over at `now`.
bool is_over(const pugi::xml_node& constraint, const LocalTime& now) {
  const std::string end =
      constraint.child("rule").child("date_expression").attribute("end").value();
  const auto moment = cib::parse_date(end, now);
  return moment && moment->utc <= now.utc;
}

}  // namespace

Result<CibChange> ban(const cib::Document& cib, const std::string& resource,
                      const std::string& node, const std::optional<WallTime>& until,
                      BannedRole role) {
  const std::string id = ban_id(resource, node);
  auto change = place(
      cib, {id, resource, node, "-INFINITY", {id + "-rule", id + "-expr", id + "-lifetime"}, role},
      until);
  if (change) {
    const bool promoted = role == BannedRole::promoted;
    change->warnings.push_back(formatted(
        "Creating location constraint '{0}' with a score of -INFINITY for resource {1} on {2}.\n"
        "\tThis will prevent {1} from {3} on {2} until the constraint is removed\n"
        "\tThis will be the case even if {2} is the last node in the cluster",
        id, resource, node, promoted ? "being promoted" : "running"));
    change->expected = {{resource, Expectation::Kind::off_node, node, promoted}};
  }
  return change;
}

Result<CibChange> prefer(const cib::Document& cib, const std::string& resource,
                         const std::string& node, const std::optional<WallTime>& until,
                         BannedRole role) {
  const Strings rule_ids = {"cli-prefer-rule-" + resource, "cli-prefer-expr-" + resource,
                            "cli-prefer-lifetime-end-" + resource};
  auto change =
      place(cib, {preference_id(resource), resource, node, "INFINITY", rule_ids, role}, until);
  if (change) {
    change->expected = {{resource, Expectation::Kind::on_node, node, role == BannedRole::promoted}};
  }
  const pugi::xml_node ban = find_by_id(cib, ban_id(resource, node));
  if (change && ban) {
    remove_element(change->edits, ban);  // it would go on keeping the resource away
  }
  return change;
}

Result<CibChange> pause_on(const cib::Document& cib, const std::string& resource,
                           const std::string& node) {
  return place(cib, {pause_id(resource, node), resource, node, "-INFINITY", {}}, std::nullopt);
}

Result<CibChange> resume_on(const cib::Document& cib, const std::string& resource,
                            const std::string& node) {
  CibChange change;
  if (const pugi::xml_node found = find_by_id(cib, pause_id(resource, node))) {
    remove_element(change.edits, found);
  }
  return change;
}

Result<CibChange> begin_move(const cib::Document& cib, const std::string& resource,
                             const std::string& from, const std::string& to, BannedRole role) {
  auto change = place(cib,
                      {move_id(resource, from, to),
                       resource,
                       to.empty() ? from : to,
                       to.empty() ? "-INFINITY" : "INFINITY",
                       {},
                       role},
                      std::nullopt);
  const pugi::xml_node preference = find_by_id(cib, preference_id(resource));
  if (change && preference && (!to.empty() || node_of(preference) == from)) {
    remove_element(change->edits, preference);
  }
  if (const pugi::xml_node ban = find_by_id(cib, ban_id(resource, to)); change && ban) {
    remove_element(change->edits, ban);
  }
  return change;
}

CibChange end_move(const cib::Document& cib, const std::string& resource, const std::string& from,
                   const std::string& to) {
  CibChange change;
  // A later move to another node has the same ID.
  if (const pugi::xml_node own = find_by_id(cib, move_id(resource, from, to));
      own && node_of(own) == (to.empty() ? from : to)) {
    remove_element(change.edits, own);
  }
  return change;
}

Result<CibChange> clear_bans(const cib::Document& cib, const std::string& resource,
                             const std::string& node, const std::optional<LocalTime>& expired_at) {
  if (!find_resource(cib, resource)) {
    return fail(Errc::not_found, "bundle/clone/group/resource '" + resource + "' does not exist");
  }
  CibChange change;
  change.expected = {{resource}};
  for (const pugi::xml_node constraint : section(cib, "constraints").children("rsc_location")) {
    const std::string id = constraint.attribute("id").value();
    const bool ours = id == preference_id(resource) ||
                      id == preference_id(resource) + kMoveSuffix ||
                      id.starts_with(ban_id(resource, ""));
    if (ours && (node.empty() || node == node_of(constraint)) &&
        (!expired_at || is_over(constraint, *expired_at))) {
      remove_element(change.edits, constraint);
      change.messages.push_back("Removing constraint: " + id);
    }
  }
  return change;
}

}  // namespace mainstay::cib_edit

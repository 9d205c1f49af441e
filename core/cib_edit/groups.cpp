// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/groups.h"

#include <algorithm>
#include <iterator>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/new_problems.h"
#include "core/cib_edit/tags.h"

namespace mainstay::cib_edit {
namespace {

bool is_group(const pugi::xml_node& element) {
  return std::string_view(element.name()) == "group";
}

/// Removes groups whose members have all been taken elsewhere, with the clones around them.
Status remove_emptied(CibChange& change, const cib::Document& cib, const Strings& moved,
                      const pugi::xml_node& target) {
  for (const pugi::xpath_node& found : section(cib, "resources").select_nodes(".//group")) {
    const pugi::xml_node group = found.node();
    const auto members = group.children("primitive");
    if (group == target || !std::all_of(members.begin(), members.end(), [&](const auto& member) {
          return std::ranges::contains(moved, id_of(member));
        })) {
      continue;
    }
    const pugi::xml_node whole = outermost(group);
    for (const std::string& id : {id_of(group), id_of(whole)}) {
      if (!constraints_on(cib, {id}).empty() || !tags_of(cib, id).empty()) {
        return fail(Errc::conflict,
                    formatted("cannot leave group '{}' empty: constraints or tags refer to '{}'. "
                              "Run 'mainstay resource ungroup {}' first",
                              id_of(group), id, id_of(group)));
      }
    }
    remove_element(change.edits, whole);
  }
  return Done{};
}

}  // namespace

namespace {

/// The member in front of which they go; empty: at the end.
Result<std::string> place_among(const pugi::xml_node& existing, const std::string& group,
                                const Strings& ids, const std::string& before,
                                const std::string& after) {
  pugi::xml_node neighbour;
  const std::string& beside = before.empty() ? after : before;
  if (!beside.empty()) {
    neighbour = existing.find_child_by_attribute("primitive", "id", beside.c_str());
    if (!neighbour || std::ranges::contains(ids, beside)) {
      return fail(Errc::not_found, "there is no resource '" + beside + "' in the group '" + group +
                                       "' that can be used with --before or --after");
    }
  }
  std::string in_front_of = before;
  if (!after.empty()) {
    do {
      neighbour = neighbour.next_sibling("primitive");
    } while (neighbour && std::ranges::contains(ids, id_of(neighbour)));
    in_front_of = neighbour ? id_of(neighbour) : "";
  }
  return in_front_of;
}

Status check_member(const cib::Document& cib, const std::string& id, const Strings& ids) {
  const pugi::xml_node primitive = find_resource(cib, id);
  if (!primitive || std::string_view(primitive.name()) != "primitive") {
    return fail(Errc::not_found,
                primitive
                    ? "'" + id +
                          "' is not a primitive, so it cannot be a member. To keep a resource with "
                          "it, run: mainstay constraint colocation add RESOURCE with " +
                          id
                    : "bundle/clone/group/resource '" + id + "' does not exist");
  }
  if (primitive.parent() != section(cib, "resources") && !is_group(primitive.parent())) {
    return fail(Errc::conflict, "'" + id + "' is already in '" + id_of(primitive.parent()) + "'");
  }
  if (std::count(ids.begin(), ids.end(), id) > 1) {
    return fail(Errc::invalid_input, "Resource '" + id + "' is specified more than once");
  }
  return Done{};
}

}  // namespace

Result<CibChange> add_to_group(const cib::Document& cib, const std::string& group,
                               const Strings& ids, const std::string& before,
                               const std::string& after) {
  if (ids.empty()) {
    return fail(Errc::invalid_input,
                "Cannot modify group '" + group + "', no resources to add or remove specified");
  }
  if (!before.empty() && !after.empty()) {
    return fail(Errc::invalid_input, "you cannot specify both --before and --after");
  }
  const pugi::xml_node existing = find_resource(cib, group);
  if (const Status usable = check_id(group, "group name"); !existing && !usable) {
    return usable.error();
  }
  if (!existing && find_by_id(cib, group)) {
    return fail(Errc::already_exists, "'" + group + "' already exists");
  }
  if (existing && !is_group(existing)) {
    return fail(Errc::invalid_input,
                "'" + group + "' is not a group. Name the group first, and then its members");
  }
  const auto in_front_of = place_among(existing, group, ids, before, after);
  if (!in_front_of) {
    return in_front_of.error();
  }
  CibChange change;
  pugi::xml_document scratch;
  pugi::xml_node fresh = scratch.append_child("group");
  fresh.append_attribute("id") = group.c_str();
  for (const std::string& id : ids) {
    const pugi::xml_node primitive = find_resource(cib, id);
    if (const Status may = check_member(cib, id, ids); !may) {
      return may.error();
    }
    if (primitive.parent() == existing && before.empty() && after.empty()) {
      return fail(
          Errc::already_exists,
          formatted("Cannot add resource '{}', it is already present in group '{}'", id, group));
    }
    fresh.append_copy(primitive);
    remove_element(change.edits, primitive);
  }
  if (existing) {
    for (const pugi::xml_node member : fresh.children()) {
      cib::Edit edit;
      edit.path = path_of(existing);
      edit.xml = xml_text(member);
      edit.before = *in_front_of;
      change.edits.push_back(edit);
    }
  } else {
    cib::Edit edit;
    edit.path = "/cib/configuration/resources";
    edit.xml = xml_text(fresh);
    change.edits.push_back(edit);
  }
  if (const Status emptied = remove_emptied(change, cib, ids, existing); !emptied) {
    return emptied.error();
  }
  change.warnings = new_contradictions(cib, change.edits);
  return change;
}

Result<CibChange> remove_from_group(const cib::Document& cib, const std::string& group,
                                    const Strings& ids) {
  const pugi::xml_node existing = find_resource(cib, group);
  if (!is_group(existing)) {
    return fail(Errc::not_found, "Group '" + group + "' does not exist");
  }
  Strings leaving = ids;
  for (const pugi::xml_node member : existing.children("primitive")) {
    if (ids.empty()) {
      leaving.push_back(id_of(member));
    }
  }
  const auto members = existing.children("primitive");
  const bool leaves_none =
      leaving.size() == static_cast<std::size_t>(std::distance(members.begin(), members.end()));
  const bool stays_cloned = leaves_none && is_resource(existing.parent());
  if (stays_cloned && leaving.size() > 1) {
    return fail(Errc::conflict,
                formatted("cannot remove all resources from the group '{0}': it is cloned. Run "
                          "'mainstay resource unclone {0}' first",
                          group));
  }
  CibChange change;
  for (const std::string& id : leaving) {
    const pugi::xml_node member = existing.find_child_by_attribute("primitive", "id", id.c_str());
    if (!member) {
      return fail(Errc::not_found,
                  formatted("there is no resource '{}' in the group '{}'", id, group));
    }
    remove_element(change.edits, member);
    cib::Edit edit;
    edit.path = stays_cloned ? path_of(existing.parent()) : "/cib/configuration/resources";
    edit.xml = xml_text(member);
    change.edits.push_back(edit);
  }
  if (leaves_none) {
    release_references(change, cib, {group});
    remove_element(change.edits, existing);
  }
  return change;
}

}  // namespace mainstay::cib_edit

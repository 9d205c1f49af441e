// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/tags.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/acls.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/resource_sets.h"

namespace mainstay::cib_edit {
namespace {

pugi::xml_node find_tag(const cib::Document& cib, const std::string& id) {
  return section(cib, "tags").find_child_by_attribute("tag", "id", id.c_str());
}

Status check_members(const cib::Document& cib, const Strings& ids) {
  Strings seen;
  for (const std::string& id : ids) {
    if (!find_resource(cib, id)) {
      return fail(Errc::not_found, "bundle/clone/group/resource '" + id + "' does not exist");
    }
    if (std::ranges::contains(seen, id)) {
      return fail(Errc::invalid_input, "Ids to add must be unique, duplicate ids: '" + id + "'");
    }
    seen.push_back(id);
  }
  return Done{};
}

pugi::xml_node append_tag(pugi::xml_node parent, const std::string& id, const Strings& members) {
  pugi::xml_node tag = parent.append_child("tag");
  tag.append_attribute("id") = id.c_str();
  for (const std::string& member : members) {
    tag.append_child("obj_ref").append_attribute("id") = member.c_str();
  }
  return tag;
}

}  // namespace

Result<CibChange> create_tag(const cib::Document& cib, const Strings& args) {
  if (args.size() < 2) {
    return fail(Errc::invalid_input,
                "a tag ID and at least one resource are required. Usage: tag create TAG RESOURCE "
                "[RESOURCE]…");
  }
  const Strings members(args.begin() + 1, args.end());
  if (const Status usable = check_id(args[0], "tag id"); !usable) {
    return usable.error();
  }
  if (find_by_id(cib, args[0])) {
    return fail(Errc::already_exists, "'" + args[0] + "' already exists");
  }
  if (const Status usable = check_members(cib, members); !usable) {
    return usable.error();
  }
  pugi::xml_document scratch;
  CibChange change;
  append_to_section(change.edits, cib, "tags", append_tag(scratch.root(), args[0], members));
  return change;
}

namespace {

/// "TAG [add ID…] [remove ID…]".
Result<std::pair<Strings, Strings>> added_and_removed(const Strings& args) {
  Strings added;
  Strings removed;
  Strings* list = nullptr;
  for (auto word = args.begin() + 1; word != args.end(); ++word) {
    if (*word == "add" || *word == "remove") {
      list = *word == "add" ? &added : &removed;
    } else if (list == nullptr) {
      return fail(Errc::invalid_input,
                  "invalid arguments. Usage: tag update TAG [add RESOURCE…] [remove RESOURCE…]");
    } else {
      list->push_back(*word);
    }
  }
  if (added.empty() && removed.empty()) {
    return fail(Errc::invalid_input, "Specify at least one id for 'add' or 'remove' arguments");
  }
  return std::pair(added, removed);
}

}  // namespace

Result<CibChange> update_tag(const cib::Document& cib, const Strings& args,
                             const std::string& before, const std::string& after) {
  const pugi::xml_node tag = find_tag(cib, args.empty() ? "" : args[0]);
  if (!tag) {
    return fail(Errc::not_found,
                "tag '" + (args.empty() ? std::string() : args[0]) + "' does not exist");
  }
  const auto lists = added_and_removed(args);
  if (!lists) {
    return lists.error();
  }
  const Strings& added = lists->first;
  const Strings& removed = lists->second;
  if (!before.empty() && !after.empty()) {
    return fail(Errc::invalid_input, "Cannot specify both --before and --after");
  }
  const std::string& beside = before.empty() ? after : before;
  if (!beside.empty() && added.empty()) {
    return fail(Errc::invalid_input,
                "Cannot specify adjacent id '" + beside + "' without ids to add");
  }
  if (const Status usable = check_members(cib, added); !usable) {
    return usable.error();
  }
  Strings members;
  for (const pugi::xml_node reference : tag.children("obj_ref")) {
    members.push_back(id_of(reference));
  }
  for (const std::string& id : removed) {
    if (std::erase(members, id) == 0) {
      return fail(Errc::not_found, "Tag '" + args[0] + "' does not contain id: '" + id + "'");
    }
  }
  const bool any_there = std::erase_if(members, [&](const std::string& id) {
                           return std::ranges::contains(added, id);
                         }) > 0;
  if (any_there && beside.empty()) {  // with a place beside another they move
    return fail(Errc::already_exists, "Cannot add reference id already in the tag '" + args[0] +
                                          "': " + quoted_list(added));
  }
  auto place = std::find(members.begin(), members.end(), beside);
  if (!beside.empty() && place == members.end()) {
    return fail(Errc::not_found, "There is no id '" + beside + "' in the tag '" + args[0] + "'");
  }
  members.insert(place == members.end() || before == beside ? place : place + 1, added.begin(),
                 added.end());
  if (members.empty()) {
    return fail(Errc::conflict, "There would be no references left in the tag '" + args[0] +
                                    "'. To delete the tag, run: mainstay tag delete " + args[0]);
  }
  pugi::xml_document scratch;
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::replace;
  edit.path = path_of(tag);
  edit.xml = xml_text(append_tag(scratch.root(), args[0], members));
  CibChange change;
  change.edits.push_back(edit);
  return change;
}

std::vector<pugi::xml_node> tags_of(const cib::Document& cib, const std::string& resource) {
  std::vector<pugi::xml_node> found;
  for (const pugi::xml_node tag : section(cib, "tags").children("tag")) {
    if (tag.find_child_by_attribute("obj_ref", "id", resource.c_str())) {
      found.push_back(tag);
    }
  }
  return found;
}

void release_references(CibChange& change, const cib::Document& cib, Strings resources) {
  const auto leaves = [&resources](const pugi::xml_node& reference) {
    return std::ranges::count(resources, id_of(reference)) > 0;
  };
  for (const pugi::xml_node tag : section(cib, "tags").children("tag")) {
    const auto references = tag.children("obj_ref");
    if (tag.child("obj_ref") && std::all_of(references.begin(), references.end(), leaves)) {
      change.messages.push_back("Removing tag " + id_of(tag));
      remove_element(change.edits, tag);
      resources.push_back(id_of(tag));
      continue;
    }
    for (const pugi::xml_node reference : references) {
      if (leaves(reference)) {
        change.messages.push_back("Removing " + id_of(reference) + " from tag " + id_of(tag));
        change.edits.push_back({.kind = cib::Edit::Kind::remove,
                                .path = path_of(tag) + "/obj_ref[@id='" + id_of(reference) + "']"});
      }
    }
  }
  release_constraints(change, cib, resources);
  release_fencing_levels(change, cib, resources);
  release_acl_permissions(change, cib, resources);
}

Result<CibChange> delete_tags(const cib::Document& cib, const Strings& ids) {
  CibChange change;
  for (const std::string& id : ids) {
    const pugi::xml_node tag = find_tag(cib, id);
    if (!tag) {
      return fail(Errc::not_found, "tag '" + id + "' does not exist");
    }
    if (const auto constraints = constraints_on(cib, {id}); !constraints.empty()) {
      return fail(Errc::conflict, "Tag '" + id + "' cannot be removed because constraint '" +
                                      id_of(constraints.front()) + "' refers to it");
    }
    remove_element(change.edits, tag);
  }
  return change;
}

}  // namespace mainstay::cib_edit

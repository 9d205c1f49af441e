// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/clones.h"

#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/option_check.h"
#include "core/cib_edit/tags.h"

namespace mainstay::cib_edit {
namespace {

bool is_clone(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return name == "clone" || name == "master";
}

Error cannot_be_cloned(const std::string& id, const pugi::xml_node& resource) {
  const std::string_view parent = resource.parent().name();
  const auto remedy = [](const pugi::xml_node& clone) {
    return formatted(". To change the clone, run: mainstay resource meta {} NAME=VALUE",
                     id_of(clone));
  };
  if (is_clone(resource.parent())) {
    return fail(Errc::conflict,
                "'" + id + "' is already a clone resource" + remedy(resource.parent()));
  }
  if (parent == "group") {
    return fail(Errc::conflict, "cannot clone '" + id + "': it is a member of the group '" +
                                    resource.parent().attribute("id").value() +
                                    "'. Clone the group instead");
  }
  return fail(Errc::invalid_input, "'" + id + "' is not a primitive or a group" +
                                       (is_clone(resource) ? remedy(resource) : ""));
}

/// Names `after` wherever the constraint names `before`.
void point_to(cib::Change& change, const pugi::xml_node& constraint, const std::string& before,
              const std::string& after) {
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::set_attributes;
  edit.path = path_of(constraint);
  for (const char* name : {"rsc", "with-rsc", "first", "then"}) {
    if (before == constraint.attribute(name).value()) {
      edit.attributes[name] = after;
    }
  }
  if (!edit.attributes.empty()) {
    change.push_back(edit);
  }
  for (const pugi::xml_node set : constraint.children("resource_set")) {
    if (set.find_child_by_attribute("resource_ref", "id", before.c_str())) {
      edit.path = path_of(set) + "/resource_ref[@id='" + before + "']";
      edit.attributes = {{"id", after}};
      change.push_back(edit);
    }
  }
}

}  // namespace

std::string cannot_promote(const std::string& agent, const std::string& resource) {
  return "Clone option 'promotable' is not compatible with '" + agent +
         "' resource agent of resource '" + resource +
         "' (choose an agent that has the action 'promote', or an ordinary clone)";
}

Result<std::string> clone_id(const cib::Document& cib, const std::string& resource,
                             const std::string& wanted, bool is_master) {
  if (wanted.empty()) {
    return free_id(cib, resource + (is_master ? "-master" : "-clone"));
  }
  if (auto usable = check_id(wanted, "clone name"); !usable) {
    return usable.error();
  }
  return wanted == resource || find_by_id(cib, wanted)
             ? fail(Errc::already_exists, "'" + wanted + "' already exists")
             : Result<std::string>(wanted);
}

void append_clone(pugi::xml_node parent, const std::string& id, const pugi::xml_node& content,
                  Options meta, bool promotable) {
  pugi::xml_node clone = parent.append_child("clone");
  clone.append_attribute("id") = id.c_str();
  clone.append_copy(content);
  if (promotable) {
    meta["promotable"] = "true";
  }
  append_nvpairs(clone, "meta_attributes", id + "-meta_attributes", meta);
}

Result<CloneArguments> parse_clone(const Strings& words, bool promotable) {
  if (words.empty()) {
    return fail(Errc::invalid_input, "this command requires a resource or group ID");
  }
  CloneArguments arguments{
      .resource = words[0], .clone_id = {}, .promotable = promotable, .meta = {}};
  Strings rest(words.begin() + 1, words.end());
  if (!rest.empty() && rest[0] != "meta" && rest[0].find('=') == std::string::npos) {
    arguments.clone_id = rest[0];
    rest.erase(rest.begin());
  }
  std::erase(rest, "meta");
  auto options = parse_options(rest);
  if (!options) {
    return options.error();
  }
  arguments.meta = std::move(*options);
  if (const auto given = arguments.meta.find("promotable");
      promotable && given != arguments.meta.end() && cib::parse_boolean(given->second) != true) {
    return fail(Errc::invalid_input,
                "you cannot specify both promotable option and promotable keyword");
  }
  for (const auto& [older, name] : {std::pair("master-max", "promoted-max"),
                                    std::pair("master-node-max", "promoted-node-max")}) {
    if (auto setting = arguments.meta.extract(older)) {
      setting.key() = name;
      arguments.meta.insert(std::move(setting));
    }
  }
  return arguments;
}

Result<CibChange> clone_resource(const cib::Document& cib, const CloneArguments& arguments) {
  const pugi::xml_node resource = find_resource(cib, arguments.resource);
  if (!resource) {
    return fail(Errc::not_found, "unable to find group or resource: " + arguments.resource);
  }
  const std::string_view kind = resource.name();
  if ((kind != "primitive" && kind != "group") || resource.parent() != section(cib, "resources")) {
    return cannot_be_cloned(arguments.resource, resource);
  }
  if (is_device(resource)) {
    return fail(Errc::invalid_input, "No need to clone stonith resource '" + arguments.resource +
                                         "', any node can use a stonith resource");
  }
  const auto id = clone_id(cib, arguments.resource, arguments.clone_id, arguments.is_master);
  if (!id) {
    return id.error();
  }
  pugi::xml_document scratch;
  append_clone(scratch.root(), *id, resource, arguments.meta, arguments.promotable);
  CibChange change;
  change.warnings = doubts_about(cib::OptionOwner::resource, arguments.meta);
  if (!change.warnings.empty()) {
    change.warnings.push_back(
        formatted("To correct an option of the new clone, run: mainstay resource meta {} "
                  "NAME=VALUE. An empty value removes the option",
                  *id));
  }
  require_values(change, scratch.first_child(), "meta_attributes", arguments.meta);
  remove_element(change.edits, resource);
  cib::Edit edit;
  edit.path = "/cib/configuration/resources";
  edit.xml = xml_text(scratch.first_child());
  change.edits.push_back(edit);
  for (const pugi::xml_node constraint : constraints_on(cib, {arguments.resource})) {
    point_to(change.edits, constraint, arguments.resource, *id);
  }
  return change;
}

Result<CibChange> unclone(const cib::Document& cib, const std::string& id) {
  pugi::xml_node clone = find_resource(cib, id);
  if (!clone) {
    return fail(Errc::not_found, "could not find resource: " + id);
  }
  while (is_resource(clone) && !is_clone(clone)) {
    clone = clone.parent();
  }
  if (!is_clone(clone)) {
    return fail(Errc::invalid_input, "'" + id + "' is not a clone resource");
  }
  CibChange change;
  release_references(change, cib, {id_of(clone)});
  remove_element(change.edits, clone);
  for (const pugi::xml_node child : clone.children()) {
    if (is_resource(child)) {
      cib::Edit edit;
      edit.path = "/cib/configuration/resources";
      edit.xml = xml_text(child);
      change.edits.push_back(edit);
    }
  }
  return change;
}

}  // namespace mainstay::cib_edit

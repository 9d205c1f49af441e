// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/resources.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/settings.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/new_problems.h"
#include "core/cib_edit/option_check.h"
#include "core/cib_edit/overrides.h"
#include "core/cib_edit/tags.h"
#include "core/model/policies.h"

namespace mainstay::cib_edit {
namespace {

Expectation expectation_after(const std::string& id, const Options& meta) {
  const auto role = meta.find("target-role");
  if (role == meta.end() || role->second.empty()) {
    return {id};
  }
  return {id, model::parse_role(role->second) == model::Role::stopped ? Expectation::Kind::stopped
                                                                      : Expectation::Kind::runs};
}

Strings ids_below(const pugi::xml_node& element) {
  Strings ids = {id_of(element)};
  for (const pugi::xml_node child : element.children()) {
    if (is_resource(child)) {
      const Strings more = ids_below(child);
      ids.insert(ids.end(), more.begin(), more.end());
    }
  }
  return ids;
}

bool is_kind(const pugi::xml_node& element, std::string_view kind) {
  return kind == element.name();
}

/// The named resources, with tags expanded. `verb` names the action in errors.
Result<std::vector<pugi::xml_node>> named_resources(const cib::Document& cib, const Strings& ids,
                                                    const std::string& verb) {
  if (ids.empty()) {
    return fail(Errc::invalid_input, "You must specify resource(s) to " + verb);
  }
  Strings missing;
  std::vector<pugi::xml_node> found;
  const auto add = [&](const std::string& id) {
    const pugi::xml_node resource = find_resource(cib, id);
    if (!resource) {
      missing.push_back("bundle/clone/group/resource/tag '" + id + "' does not exist");
    } else if (!std::ranges::contains(found, resource)) {
      found.push_back(resource);
    }
  };
  for (const std::string& id : ids) {
    const pugi::xml_node tag =
        section(cib, "tags").find_child_by_attribute("tag", "id", id.c_str());
    for (const pugi::xml_node reference : tag.children("obj_ref")) {
      add(id_of(reference));
    }
    if (!tag) {
      add(id);
    }
  }
  if (!missing.empty()) {
    return fail(Errc::not_found, join(missing, "\nError: "));
  }
  return found;
}

void write_meta(CibChange& change, FreshIds& ids, const pugi::xml_node& resource,
                const Options& values) {
  const bool adds =
      std::ranges::any_of(values, [](const auto& each) { return !each.second.empty(); });
  if (is_kind(resource, "bundle") && !resource.child("meta_attributes") && adds) {
    // Nothing in a bundle has an id in front of which the set could go.
    pugi::xml_document scratch;
    pugi::xml_node bundle = scratch.append_copy(resource);
    append_nvpairs(bundle, "meta_attributes", id_of(resource) + "-meta_attributes", values);
    bundle.prepend_move(bundle.last_child());
    cib::Edit edit;
    edit.kind = cib::Edit::Kind::replace;
    edit.path = path_of(resource);
    edit.xml = xml_text(bundle);
    change.edits.push_back(edit);
    return;
  }
  write_values(change.edits, ids, resource, "meta_attributes", id_of(resource) + "-meta_attributes",
               values, NewSet::in_front);
}

/// Monitors that are configured run, or do not.
void enable_monitors(CibChange& change, const pugi::xml_node& resource, bool enabled) {
  for (const pugi::xml_node primitive : primitives_of(resource)) {
    for (const pugi::xml_node op : primitive.child("operations").children("op")) {
      if (std::string_view(op.attribute("name").value()) != "monitor" ||
          (enabled && !op.attribute("enabled"))) {
        continue;
      }
      cib::Edit edit;
      edit.kind = enabled ? cib::Edit::Kind::unset_attributes : cib::Edit::Kind::set_attributes;
      edit.path = path_of(op);
      edit.attributes["enabled"] = "false";
      change.edits.push_back(edit);
    }
  }
}

/// A resource is stopped or left alone with whatever is around it: this is what has to be free.
std::vector<pugi::xml_node> with_surroundings(const pugi::xml_node& resource, bool with_groups) {
  std::vector<pugi::xml_node> all = {resource};
  for (pugi::xml_node around = resource.parent();
       is_resource(around) && (with_groups || !is_kind(around, "group"));
       around = around.parent()) {
    all.push_back(around);
  }
  return all;
}

/// A resource and all that is in it.
std::vector<pugi::xml_node> with_members(const pugi::xml_node& resource) {
  std::vector<pugi::xml_node> all = {resource};
  for (const pugi::xml_node child : resource.children()) {
    if (is_resource(child)) {
      const auto more = with_members(child);
      all.insert(all.end(), more.begin(), more.end());
    }
  }
  return all;
}

PauseState pause_state_of(const cib::Document& cib, const pugi::xml_node& resource) {
  return {writable_value(cib, resource, "meta_attributes", "target-role"),
          writable_value(cib, resource, "meta_attributes", kPauseMark)};
}

/// Removes the `cleared` options from the targets, so that the resources have the default `value`
/// of the option `name`. A resource gets that value itself if it would inherit another one from the
/// defaults, a template or an id-ref.
CibChange reset_meta(const cib::Document& cib, const std::vector<pugi::xml_node>& resources,
                     const std::vector<pugi::xml_node>& targets, const std::string& name,
                     const std::string& value, Options cleared = {}) {
  std::set<pugi::xml_node> inheriting;
  const auto build = [&] {
    CibChange change;
    FreshIds fresh(cib);
    std::set<pugi::xml_node> done;
    for (const pugi::xml_node target : targets) {
      if (done.insert(target).second) {
        cleared[name] = inheriting.contains(target) ? value : "";
        write_meta(change, fresh, target, cleared);
      }
    }
    for (const pugi::xml_node resource : resources) {
      require_values(change, resource, "meta_attributes", {{name, value}});
    }
    return change;
  };
  CibChange change = build();
  cib::Document after = cib;
  if (change.edits.empty() || after.apply(change.edits, {}, WallTime{})) {
    for (const Override& each : find_overrides(after, change.assigned, nullptr)) {
      if (!each.is_partial && !each.is_by_relative) {
        inheriting.insert_range(with_surroundings(resources[each.assignment], false));
      }
    }
  }
  return inheriting.empty() ? change : build();
}

}  // namespace

Result<CibChange> update_resource(const cib::Document& cib, const CreateArguments& arguments,
                                  const std::optional<agent::AgentInfo>& metadata) {
  const pugi::xml_node primitive = find_resource(cib, arguments.id);
  if (!primitive || std::string_view(primitive.name()) != "primitive") {
    return no_such_resource(arguments.id);
  }
  CibChange change;
  Options given = arguments.parameters;
  std::erase_if(given, [](const auto& pair) { return pair.second.empty(); });
  if (metadata) {
    Strings findings = parameter_complaints(*metadata, given, false);
    const model::Values present = cib::Settings(cib).parameters(primitive);
    Options values;
    for (const agent::ParameterInfo& parameter : metadata->parameters) {
      values[parameter.name] = cib::value_in(present, parameter.name);
    }
    const Strings missing_before = missing_parameters(*metadata, values);
    for (const auto& [name, value] : arguments.parameters) {
      values[name] = value;
    }
    for (const std::string& name : missing_parameters(*metadata, values)) {
      if (std::ranges::count(missing_before, name) == 0) {
        findings.push_back("required resource option '" + name + "' is missing");
      }
    }
    if (!findings.empty() && !arguments.force) {
      return fail(Errc::invalid_input, overridable_errors(findings));
    }
    change.warnings = findings;
    for (const Strings& doubts :
         {repeated_unique_values(cib, arguments.id, agent_of(primitive), *metadata, given),
          doubtful_values(*metadata, given), misplaced_parameters(*metadata, arguments.meta)}) {
      change.warnings.insert(change.warnings.end(), doubts.begin(), doubts.end());
    }
  }
  for (const Strings& doubts : {doubts_about(cib::OptionOwner::resource, arguments.meta),
                                misplaced_clone_options(primitive, arguments.meta)}) {
    change.warnings.insert(change.warnings.end(), doubts.begin(), doubts.end());
  }
  if (const Status possible =
          update_operations(change, cib, primitive, arguments.operations, arguments.force);
      !possible) {
    return possible.error();
  }
  FreshIds fresh(cib);
  assign_values(change, fresh, primitive, "instance_attributes",
                arguments.id + "-instance_attributes", arguments.parameters);
  assign_values(change, fresh, primitive, "meta_attributes", arguments.id + "-meta_attributes",
                arguments.meta);
  const Strings shared = newly_shared_addresses(cib, change.edits);
  change.warnings.insert(change.warnings.end(), shared.begin(), shared.end());
  change.expected = {expectation_after(arguments.id, arguments.meta)};
  return change;
}

Result<CibChange> set_meta(const cib::Document& cib, const Strings& ids, const Options& values) {
  CibChange change;
  change.warnings = doubts_about(cib::OptionOwner::resource, values);
  FreshIds fresh(cib);
  for (const std::string& id : ids) {
    const pugi::xml_node resource = find_resource(cib, id);
    if (!resource) {
      return fail(Errc::not_found, "unable to find a resource/clone/group: " + id);
    }
    const Strings misplaced = misplaced_clone_options(resource, values);
    change.warnings.insert(change.warnings.end(), misplaced.begin(), misplaced.end());
    assign_values(change, fresh, resource, "meta_attributes", id + "-meta_attributes", values);
    change.expected.push_back(expectation_after(id, values));
  }
  return change;
}

Result<CibChange> enable_resources(const cib::Document& cib, const Strings& ids) {
  const auto resources = named_resources(cib, ids, "enable");
  if (!resources) {
    return resources.error();
  }
  std::vector<pugi::xml_node> targets;
  for (const pugi::xml_node resource : *resources) {
    targets.append_range(with_surroundings(resource, false));
    for (const pugi::xml_node member : with_members(resource)) {
      const bool is_content = member.parent() == resource && !is_kind(resource, "group");
      if (is_content || has_writable_value(member, "meta_attributes", kPauseMark)) {
        targets.push_back(member);
      }
    }
  }
  CibChange change =
      reset_meta(cib, *resources, targets, "target-role", "Started", {{kPauseMark, ""}});
  for (const pugi::xml_node resource : *resources) {
    change.expected.push_back({id_of(resource), Expectation::Kind::runs});
  }
  change.warnings = newly_shared_addresses(cib, change.edits);
  return change;
}

Result<CibChange> disable_resources(const cib::Document& cib, const Strings& ids) {
  const auto resources = named_resources(cib, ids, "disable");
  if (!resources) {
    return resources.error();
  }
  CibChange change;
  FreshIds fresh(cib);
  Strings disabled;
  std::set<pugi::xml_node> freed;
  for (const pugi::xml_node resource : *resources) {
    write_meta(change, fresh, resource, {{"target-role", "Stopped"}, {kPauseMark, ""}});
    require_values(change, resource, "meta_attributes", {{"target-role", "Stopped"}});
    // crmsh leaves these roles in members. They limit nothing, so their removal loses nothing.
    for (const pugi::xml_node member : with_members(resource)) {
      const model::Role role = model::parse_role(pause_state_of(cib, member).role);
      if (!std::ranges::contains(*resources, member) &&
          (role == model::Role::started || role == model::Role::promoted) &&
          freed.insert(member).second) {
        write_meta(change, fresh, member, {{"target-role", ""}});
      }
    }
    change.expected.push_back({id_of(resource), Expectation::Kind::stopped});
    disabled.push_back(id_of(resource));
  }
  change.warnings = loss_of_fencing(cib, disabled);
  return change;
}

PauseStates pause_states_of(const cib::Document& cib, const pugi::xml_node& resource) {
  PauseStates states;
  for (const pugi::xml_node member : with_members(resource)) {
    if (PauseState state = pause_state_of(cib, member); member == resource || !state.role.empty()) {
      states.emplace(id_of(member), std::move(state));
    }
  }
  return states;
}

Result<CibChange> pause_resources(const cib::Document& cib, const Strings& ids,
                                  const char* procedure) {
  const auto resources = named_resources(cib, ids, "disable");
  if (!resources) {
    return resources.error();
  }
  CibChange change;
  FreshIds fresh(cib);
  PauseStates states;
  for (const pugi::xml_node resource : *resources) {
    states.merge(pause_states_of(cib, resource));
    require_values(change, resource, "meta_attributes", {{"target-role", kPausedRole}});
  }
  for (const auto& [id, state] : states) {
    write_meta(change, fresh, find_resource(cib, id), paused(state, procedure).values());
  }
  change.warnings = loss_of_fencing(cib, ids);
  return change;
}

CibChange resume_resources(const cib::Document& cib, const PauseStates& before) {
  CibChange change;
  FreshIds fresh(cib);
  for (const auto& [id, state] : before) {
    if (const pugi::xml_node resource = find_resource(cib, id)) {
      write_meta(change, fresh, resource, resumed(pause_state_of(cib, resource), state).values());
    }
  }
  return change;
}

Result<CibChange> manage_resources(const cib::Document& cib, const Strings& ids, bool monitors) {
  const auto resources = named_resources(cib, ids, "manage");
  if (!resources) {
    return resources.error();
  }
  std::vector<pugi::xml_node> targets;
  for (const pugi::xml_node resource : *resources) {
    targets.append_range(with_surroundings(resource, true));
    targets.append_range(with_members(resource));
  }
  CibChange change = reset_meta(cib, *resources, targets, "is-managed", "true");
  for (const pugi::xml_node resource : *resources) {
    if (monitors) {
      enable_monitors(change, resource, true);
    }
  }
  return change;
}

Result<CibChange> unmanage_resources(const cib::Document& cib, const Strings& ids, bool monitors) {
  const auto resources = named_resources(cib, ids, "unmanage");
  if (!resources) {
    return resources.error();
  }
  CibChange change;
  FreshIds fresh(cib);
  for (const pugi::xml_node resource : *resources) {
    for (const pugi::xml_node member : with_members(resource)) {
      // Not a group or clone, whose members could then not be managed again one by one.
      if (is_kind(member, "primitive") || is_kind(member, "bundle")) {
        write_meta(change, fresh, member, {{"is-managed", "false"}});
        require_values(change, member, "meta_attributes", {{"is-managed", "false"}});
        if (monitors) {
          enable_monitors(change, member, false);
        }
      }
    }
  }
  return change;
}

Result<CibChange> delete_resources(const cib::Document& cib, const Strings& ids) {
  std::set<pugi::xml_node> deleted;
  const auto stays = [&deleted](const pugi::xml_node& element) {
    return is_resource(element) && !deleted.contains(element);
  };
  const auto is_in_deleted = [&stays](const pugi::xml_node& element) {
    return is_resource(element.parent()) &&
           !std::ranges::all_of(with_surroundings(element.parent(), true), stays);
  };
  std::vector<pugi::xml_node> removals;
  Strings messages;
  for (const std::string& id : ids) {
    pugi::xml_node resource = find_resource(cib, id);
    if (!resource) {
      return fail(Errc::not_found, "Resource '" + id + "' does not exist.");
    }
    if (is_in_deleted(resource) || !deleted.insert(resource).second) {
      continue;
    }
    // A group or clone without members is not allowed to stay.
    while (is_resource(resource.parent()) && !is_kind(resource.parent(), "bundle") &&
           !resource.parent().find_child(stays)) {
      resource = resource.parent();
      deleted.insert(resource);
    }
    removals.push_back(resource);
    messages.push_back(id_of(resource) == id ? "Deleting Resource - " + id
                                             : "Deleting Resource (and " +
                                                   std::string(resource.name()) + ") - " + id);
  }
  std::erase_if(removals, is_in_deleted);
  Strings all_ids;
  for (const pugi::xml_node resource : removals) {
    std::ranges::move(ids_below(resource), std::back_inserter(all_ids));
  }
  CibChange change;
  change.warnings = loss_of_fencing(cib, ids);
  release_references(change, cib, std::move(all_ids));
  change.messages.insert(change.messages.end(), messages.begin(), messages.end());
  for (const pugi::xml_node resource : removals) {
    remove_element(change.edits, resource);
  }
  return change;
}

}  // namespace mainstay::cib_edit

// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/create_resource.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/new_problems.h"
#include "core/cib_edit/option_check.h"

namespace mainstay::cib_edit {
namespace {

std::string seconds_text(Duration duration) {
  return duration.count() % 1000 == 0 ? formatted("{}s", duration.count() / 1000)
                                      : formatted("{}ms", duration.count());
}

/// The cluster never runs a command, which is an action with a description.
bool is_configurable(const agent::ActionInfo& action) {
  return action.description.empty() &&
         !cib::is_one_of(action.name, {"meta-data", "validate-all", "status"});
}

/// An operation as the agent advises it.
OperationArguments advised(const agent::ActionInfo& action) {
  const bool monitor = action.name == "monitor";
  OperationArguments operation{action.name, {{"interval", monitor ? "60s" : "0s"}}};
  Options& options = operation.options;
  if (monitor && action.interval && action.interval->count() > 0) {
    options["interval"] = seconds_text(*action.interval);
  }
  if (action.timeout) {
    options["timeout"] = seconds_text(*action.timeout);
  }
  if (action.start_delay && *action.start_delay > Duration(0)) {
    options["start-delay"] = seconds_text(*action.start_delay);
  }
  if (!action.role.empty()) {
    options["role"] = action.role;
  }
  if (action.depth.value_or(0) != 0) {
    options["OCF_CHECK_LEVEL"] = std::to_string(*action.depth);
  }
  return operation;
}

}  // namespace

std::vector<OperationArguments> default_operations(const CreateArguments& arguments,
                                                   const agent::AgentInfo* metadata) {
  std::set<std::string> given;
  for (const OperationArguments& operation : arguments.operations) {
    given.insert(operation.name);
  }
  std::vector<OperationArguments> result;
  std::set<std::pair<std::string, std::string>> seen;
  bool monitored = given.contains("monitor");
  for (const agent::ActionInfo& action :
       metadata ? metadata->actions : decltype(metadata->actions){}) {
    const bool monitor = action.name == "monitor";
    // A fence device starts and stops with the default timeouts.
    const bool is_of_device = metadata->standard == "stonith" && !monitor && !action.timeout &&
                              cib::is_one_of(action.name, {"start", "stop"});
    if (!is_configurable(action) || is_of_device || given.contains(action.name) ||
        (arguments.no_default_ops && !monitor)) {
      continue;
    }
    OperationArguments operation = advised(action);
    std::string& interval = operation.options["interval"];
    // Monitors of several depths may recommend the same interval, but each needs its own.
    while (monitor && seen.contains({action.name, interval})) {
      const Duration length = cib::parse_duration(interval).value_or(Duration(0));
      interval = std::to_string(length.count() / 1000 + 1);
    }
    if (seen.emplace(action.name, interval).second) {
      result.push_back(operation);
      monitored = monitored || monitor;
    }
  }
  if (!monitored) {
    result.push_back({"monitor", {{"interval", "60s"}}});
  }
  return result;
}

bool provides_unfencing(const model::AgentName& agent, const agent::AgentInfo* metadata) {
  if (metadata == nullptr) {
    return cib::is_one_of(agent.type, {"fence_scsi", "fence_mpath"});
  }
  return std::any_of(
      metadata->actions.begin(), metadata->actions.end(),
      [](const agent::ActionInfo& it) { return it.name == "on" && it.automatic && it.on_target; });
}

namespace {

void append_primitive(pugi::xml_node parent, const CreateArguments& arguments,
                      const model::AgentName& agent, const agent::AgentInfo* metadata) {
  pugi::xml_node primitive = parent.append_child("primitive");
  primitive.append_attribute("id") = arguments.id.c_str();
  primitive.append_attribute("class") = agent.standard.c_str();
  primitive.append_attribute("type") = agent.type.c_str();
  if (!agent.provider.empty()) {
    primitive.append_attribute("provider") = agent.provider.c_str();
  }
  append_nvpairs(primitive, "instance_attributes", arguments.id + "-instance_attributes",
                 arguments.parameters);
  Options meta = arguments.meta;
  if (agent.standard == "stonith" && provides_unfencing(agent, metadata)) {
    meta["provides"] = "unfencing";  // Each node requests its own access to the disks.
  }
  append_nvpairs(primitive, "meta_attributes", arguments.id + "-meta_attributes", meta);
  std::vector<OperationArguments> all = arguments.operations;
  const auto defaults = default_operations(arguments, metadata);
  all.insert(all.end(), defaults.begin(), defaults.end());
  std::stable_sort(all.begin(), all.end(),
                   [](const auto& a, const auto& b) { return a.name < b.name; });
  pugi::xml_node operations = primitive.append_child("operations");
  for (const OperationArguments& operation : all) {
    append_operation(operations, operation,
                     arguments.id + "-" + operation.name + "-interval-" + interval_of(operation));
  }
}

Strings repeated_operations(const CreateArguments& arguments) {
  std::set<std::string> seen;
  Strings errors;
  for (const OperationArguments& operation : arguments.operations) {
    const auto interval = operation.options.find("interval");
    const std::string when = interval == operation.options.end() ? "0s" : interval->second;
    if (!seen.insert(operation.name + " " + when).second) {
      errors.push_back(
          "multiple specification of the same operation with "
          "the same interval:\n" +
          operation.name + " with intervals " + when);
    }
  }
  return errors;
}

/// Mistyped names would be written and never run.
/// Those that are harmless go into `warnings` instead, because installation scripts have them.
Strings unknown_operations(const agent::AgentInfo& metadata, const CreateArguments& arguments,
                           Strings& warnings) {
  Strings known;
  for (const agent::ActionInfo& action : metadata.actions) {
    if (!std::ranges::contains(known, action.name)) {
      known.push_back(action.name);
    }
  }
  if (metadata.standard == "stonith") {
    known.insert(known.end(), {"start", "stop"});  // the cluster's own
  }
  Strings errors;
  for (const OperationArguments& operation : arguments.operations) {
    if (!known.empty() && !std::ranges::contains(known, operation.name)) {
      const bool is_harmless = is_manual_action(operation.name) &&
                               cib::parse_duration(interval_of(operation)) == Duration{0};
      (is_harmless ? warnings : errors)
          .push_back("'" + operation.name + "' is not a valid operation name value, use " +
                     quoted_list(known));
    }
  }
  return errors;
}

/// Stops a new resource in the way of `disable`, which puts a set of its own in front.
void disable(pugi::xml_node resource) {
  pugi::xml_document scratch;
  append_nvpairs(scratch.root(), "meta_attributes", id_of(resource) + "-meta_attributes",
                 {{"target-role", "Stopped"}});
  const pugi::xml_node role = scratch.first_child().first_child();
  pugi::xml_node meta = resource.child("meta_attributes");
  if (!meta) {
    resource.prepend_copy(scratch.first_child());
    return;
  }
  if (pugi::xml_node given = meta.find_child_by_attribute("nvpair", "name", "target-role")) {
    given.attribute("value") = "Stopped";
  } else {
    meta.append_copy(role);
  }
}

bool is_to_run(const CreateArguments& arguments) {
  const auto says = [](const Options& meta, const char* name,
                       std::initializer_list<std::string_view> values) {
    const auto found = meta.find(name);
    return found != meta.end() && std::ranges::contains(values, found->second);
  };
  return !arguments.disabled && !says(arguments.meta, "target-role", {"Stopped", "stopped"}) &&
         !says(arguments.clone_meta, "target-role", {"Stopped", "stopped"}) &&
         !says(arguments.clone_meta, "clone-max", {"0"}) &&
         !says(arguments.clone_meta, "clone-node-max", {"0"});
}

/// Whether the requested group, position and clone are compatible.
Status check_place(const CreateArguments& arguments) {
  if (!arguments.group.empty() && arguments.clone) {
    return fail(Errc::invalid_input, "you cannot specify both --group and clone");
  }
  if (!arguments.bundle.empty() && (arguments.clone || !arguments.group.empty())) {
    return fail(Errc::invalid_input, "you can specify only one of clone, bundle or --group");
  }
  if (arguments.group.empty() && !(arguments.before + arguments.after).empty()) {
    return fail(Errc::invalid_input, "you cannot use --before or --after without --group");
  }
  if (!arguments.before.empty() && !arguments.after.empty()) {
    return fail(Errc::invalid_input, "you cannot specify both --before and --after");
  }
  return Done{};
}

/// Where the new element goes, and the element itself for a group that does not exist yet.
Status place_in_group(const cib::Document& cib, const CreateArguments& arguments,
                      pugi::xml_document& scratch, cib::Edit& edit) {
  const pugi::xml_node group = find_resource(cib, arguments.group);
  const pugi::xml_node primitive = scratch.first_child();
  const std::string& neighbour = arguments.before.empty() ? arguments.after : arguments.before;
  const auto no_neighbour = [&] {
    return fail(Errc::not_found,
                "there is no resource '" + neighbour + "' in the group '" + arguments.group + "'");
  };
  if (!group) {
    auto usable = check_id(arguments.group, "group name");
    if (!usable) {
      return usable;
    }
    if (find_by_id(cib, arguments.group)) {
      return fail(Errc::already_exists, "'" + arguments.group + "' already exists");
    }
    if (!neighbour.empty()) {
      return no_neighbour();
    }
    pugi::xml_node fresh = scratch.append_child("group");
    fresh.append_attribute("id") = arguments.group.c_str();
    fresh.append_copy(primitive);
    edit.xml = xml_text(fresh);
    return Done{};
  }
  if (std::string_view(group.name()) != "group") {
    return fail(Errc::invalid_input, "'" + arguments.group + "' is not a group");
  }
  edit.path = path_of(group);
  edit.xml = xml_text(primitive);
  if (neighbour.empty()) {
    return Done{};
  }
  const pugi::xml_node found = group.find_child_by_attribute("primitive", "id", neighbour.c_str());
  if (!found) {
    return no_neighbour();
  }
  edit.before = !arguments.before.empty()
                    ? arguments.before
                    : std::string(found.next_sibling("primitive").attribute("id").value());
  return Done{};
}

/// Such a container holds one resource.
Status place_in_bundle(const cib::Document& cib, const std::string& id, cib::Edit& edit) {
  const pugi::xml_node bundle = find_resource(cib, id);
  if (!bundle || std::string_view(bundle.name()) != "bundle") {
    return fail(Errc::not_found, "bundle '" + id + "' does not exist");
  }
  if (const pugi::xml_node inside = bundle.child("primitive")) {
    return fail(Errc::conflict, "bundle '" + id + "' already contains resource '" + id_of(inside) +
                                    "', a bundle may contain at most one resource");
  }
  edit.path = path_of(bundle);
  return Done{};
}

/// The checks that do not depend on the agent.
Status check_arguments(const cib::Document& cib, const CreateArguments& arguments) {
  auto usable = check_id(arguments.id, "resource name");
  if (!usable) {
    return usable.error();
  }
  if (find_by_id(cib, arguments.id)) {
    return fail(Errc::already_exists, "'" + arguments.id + "' already exists");
  }
  Strings errors = repeated_operations(arguments);
  for (const auto& [name, value] : arguments.parameters) {
    if (value.empty()) {
      errors.push_back(name + " cannot be empty");
    }
  }
  for (const OperationArguments& operation : arguments.operations) {
    const Strings more = operation_errors(operation);
    errors.insert(errors.end(), more.begin(), more.end());
  }
  if (!errors.empty()) {
    return fail(Errc::invalid_input, join(errors, "\nError: "));
  }
  return Done{};
}

/// The new element, with the group or clone around it, and where it goes.
Result<cib::Edit> creation(const cib::Document& cib, const CreateArguments& arguments,
                           const model::AgentName& agent, const agent::AgentInfo* metadata) {
  pugi::xml_document scratch;
  append_primitive(scratch.root(), arguments, agent, metadata);
  if (arguments.disabled && (!arguments.clone || arguments.meta.contains("target-role"))) {
    disable(scratch.first_child());
  }
  cib::Edit edit;
  edit.path = "/cib/configuration/resources";
  edit.xml = xml_text(scratch.first_child());
  if (const Status possible = check_place(arguments); !possible) {
    return possible.error();
  }
  if (!arguments.group.empty()) {
    auto placed = place_in_group(cib, arguments, scratch, edit);
    if (!placed) {
      return placed.error();
    }
  }
  if (!arguments.bundle.empty()) {
    if (const Status placed = place_in_bundle(cib, arguments.bundle, edit); !placed) {
      return placed.error();
    }
  }
  if (arguments.clone) {
    const auto id = clone_id(cib, arguments.id, arguments.clone_id, arguments.is_master);
    if (!id) {
      return id.error();
    }
    pugi::xml_document cloned;
    append_clone(cloned.root(), *id, scratch.first_child(), arguments.clone_meta,
                 arguments.promotable);
    if (arguments.disabled) {
      disable(cloned.first_child());
    }
    edit.xml = xml_text(cloned.first_child());
  }
  return edit;
}

std::vector<AssignedValue> values_of_clone(const cib::Document& cib,
                                           const CreateArguments& arguments) {
  const std::string clone = *clone_id(cib, arguments.id, arguments.clone_id, arguments.is_master);
  std::vector<AssignedValue> values;
  for (const auto& [name, value] : arguments.clone_meta) {
    if (!arguments.disabled || name != "target-role") {
      values.push_back({"clone", clone, "meta_attributes", name, value, arguments.force});
    }
  }
  return values;
}

}  // namespace

model::AgentName agent_of(const pugi::xml_node& primitive) {
  return {primitive.attribute("class").value(), primitive.attribute("provider").value(),
          primitive.attribute("type").value()};
}

/// Agents mark parameters as unique that are unique only in combination, such as a host and a port.
Strings repeated_unique_values(const cib::Document& cib, const std::string& id,
                               const model::AgentName& agent, const agent::AgentInfo& metadata,
                               const Options& parameters) {
  Strings names;
  for (const agent::ParameterInfo& parameter : metadata.parameters) {
    if (parameter.unique && parameters.contains(parameter.name)) {
      names.push_back(parameter.name);
    }
  }
  const cib::Settings settings(cib);
  Strings others;
  for (const pugi::xml_node other : primitives_of(section(cib, "resources"))) {
    const auto is_same = [&](const std::string& name) {
      return cib::value_in(settings.parameters(other), name) == parameters.at(name);
    };
    if (!names.empty() && id_of(other) != id && agent_of(other).text() == agent.text() &&
        std::ranges::all_of(names, is_same)) {
      others.push_back(id_of(other));
    }
  }
  // A shared address has a warning of its own.
  if (others.empty() || std::ranges::count(names, "ip") > 0) {
    return {};
  }
  return {formatted("the agent '{}' requires a unique value of {}, but {} has the same value",
                    agent.text(), quoted_list(names), quoted_list(others))};
}

Strings missing_parameters(const agent::AgentInfo& metadata, const Options& parameters) {
  const auto is_given = [&](const std::string& name) {
    const auto found = parameters.find(name);
    return found != parameters.end() && !found->second.empty();
  };
  // By itself, or by a name that it had.
  const auto has_value = [&](const agent::ParameterInfo& wanted) {
    return is_given(wanted.name) ||
           std::any_of(metadata.parameters.begin(), metadata.parameters.end(),
                       [&](const agent::ParameterInfo& older) {
                         return older.replaced_with == wanted.name && is_given(older.name);
                       });
  };
  Strings missing;
  for (const agent::ParameterInfo& parameter : metadata.parameters) {
    if (parameter.required && !parameter.deprecated && !has_value(parameter)) {
      missing.push_back(parameter.name);
    }
  }
  return missing;
}

Strings parameter_complaints(const agent::AgentInfo& metadata, const Options& parameters,
                             bool complete) {
  const Strings missing = complete ? missing_parameters(metadata, parameters) : Strings();
  Strings known;
  for (const agent::ParameterInfo& parameter : metadata.parameters) {
    known.push_back(parameter.name);
  }
  std::sort(known.begin(), known.end());
  Strings errors;
  Strings unknown;
  for (const auto& [name, value] : parameters) {
    // Any agent takes these two from the shell library.
    if (!std::binary_search(known.begin(), known.end(), name) && name != "trace_ra" &&
        name != "trace_file") {
      if (const std::string remedy = parameter_remedy(name, value, known); remedy.empty()) {
        unknown.push_back(name);
      } else {
        errors.push_back(formatted("invalid resource option '{}'{}", name, remedy));
      }
    }
  }
  const std::string allowed = known.empty() ? std::string("there are no options allowed")
                                            : "allowed options are: " + quoted_list(known);
  if (!unknown.empty()) {
    errors.push_back(formatted("invalid resource option{} {}, {}",
                               unknown.size() == 1 ? "" : "s:", quoted_list(unknown), allowed));
  }
  if (!missing.empty()) {
    errors.push_back(formatted("required resource option{} {} {} missing (add {}=VALUE)",
                               missing.size() == 1 ? "" : "s", quoted_list(missing),
                               missing.size() == 1 ? "is" : "are", join(missing, "=VALUE ")));
  }
  return errors;
}

Result<CibChange> create_resource(const cib::Document& cib, const CreateArguments& arguments,
                                  const model::AgentName& agent,
                                  const std::optional<agent::AgentInfo>& metadata) {
  if (const Status sound = check_arguments(cib, arguments); !sound) {
    return sound.error();
  }
  CibChange change;
  if (metadata) {
    Strings findings = parameter_complaints(*metadata, arguments.parameters, true);
    const Strings unknown = unknown_operations(*metadata, arguments, change.warnings);
    findings.insert(findings.end(), unknown.begin(), unknown.end());
    if (arguments.promotable && !agent::has_action(*metadata, "promote")) {
      findings.push_back(cannot_promote(agent.text(), arguments.id));
    }
    if (!findings.empty() && !arguments.force) {
      return fail(Errc::invalid_input, overridable_errors(findings));
    }
    for (const Strings& doubts :
         {findings,
          repeated_unique_values(cib, arguments.id, agent, *metadata, arguments.parameters),
          doubtful_values(*metadata, arguments.parameters),
          misplaced_parameters(*metadata, arguments.meta)}) {
      change.warnings.insert(change.warnings.end(), doubts.begin(), doubts.end());
    }
  }
  for (const auto& [name, value] : arguments.meta) {
    if (arguments.clone && is_only_for_clones(name) && !arguments.clone_meta.contains(name)) {
      change.warnings.push_back(formatted("'{}' has no effect on '{}'. Write it after '{}'", name,
                                          arguments.id,
                                          arguments.promotable ? "promotable" : "clone"));
    }
  }
  for (const Options* meta : {&arguments.meta, &arguments.clone_meta}) {
    const Strings doubts = doubts_about(cib::OptionOwner::resource, *meta);
    change.warnings.insert(change.warnings.end(), doubts.begin(), doubts.end());
  }
  if (agent.standard == "stonith" && arguments.clone) {
    return fail(Errc::invalid_input, "No need to clone stonith resource '" + arguments.id +
                                         "', any node can use a stonith resource");
  }
  const auto edit = creation(cib, arguments, agent, metadata ? &*metadata : nullptr);
  if (!edit) {
    return edit.error();
  }
  change.edits.push_back(*edit);
  if (arguments.clone) {
    change.assigned = values_of_clone(cib, arguments);
  }
  const Strings shared = newly_shared_addresses(cib, change.edits);
  change.warnings.insert(change.warnings.end(), shared.begin(), shared.end());
  change.expected = {
      {arguments.id, is_to_run(arguments) ? Expectation::Kind::runs : Expectation::Kind::stopped}};
  return change;
}

}  // namespace mainstay::cib_edit

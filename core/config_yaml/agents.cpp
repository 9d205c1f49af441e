// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/agents.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/constraint_parts.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/mistakes.h"
#include "core/config_yaml/merge.h"

namespace mainstay::config_yaml {
namespace {

void add_default_operations(Element& resource, const agent::AgentInfo* metadata) {
  Element& operations = resource.plain_set("operations");
  cib_edit::CreateArguments given;
  given.no_default_ops = resource.get("class") == "stonith";  // As in `stonith create`.
  for (const Element& op : operations.children) {
    given.operations.push_back({op.get("name"), {}});
  }
  for (const auto& [action, options] : cib_edit::default_operations(given, metadata)) {
    Element& op = operations.append("op", {{"name", action}});
    for (const auto& [name, value] : options) {
      if (op.kind->attribute_named(name) == nullptr) {
        op.plain_set("instance_attributes").append("nvpair", {{"name", name}, {"value", value}});
      } else {
        const std::string role = name == "role" ? cib_edit::role_word(value) : "";
        op.set(name, role.empty() ? value : role);
      }
    }
  }
  std::ranges::stable_sort(operations.children, {},
                           [](const Element& op) { return std::string_view(op.get("name")); });
}

void keep_current_operations(Element& resource, const Element& current) {
  const Element given = resource;
  for_each_element(current, [&](const Element& op) {
    if (op.is("op") && find_pair(given, "operations", op.get("name")) == nullptr) {
      // merge() restores the children that have no kind.
      for_each_element(resource.plain_set("operations").children.emplace_back(op),
                       [](Element& copy) {
                         std::erase_if(copy.children,
                                       [](const Element& child) { return child.kind == nullptr; });
                       });
    }
  });
}

void complete_resource(Element& resource, const Element* current,
                       const Result<agent::AgentInfo>& info) {
  const agent::AgentInfo* const metadata = info ? &*info : nullptr;
  const Element* const operations = resource.child("operations");
  if (operations == nullptr || !operations->has("id-ref")) {
    if (!info && current != nullptr && current->agent() == resource.agent()) {
      keep_current_operations(resource, *current);
    }
    add_default_operations(resource, metadata);
  }
  if (resource.get("class") == "stonith" &&
      cib_edit::provides_unfencing(resource.agent(), metadata) &&
      find_pair(resource, "meta_attributes", "provides") == nullptr) {
    resource.plain_set("meta_attributes")
        .append("nvpair", {{"name", "provides"}, {"value", "unfencing"}});
  }
}

bool has_new_agent(const Element& resource) {
  return resource.before == nullptr || resource.before->agent() != resource.agent() ||
         resource.before->get("template") != resource.get("template");
}

/// The entries of all sets of one kind.
std::vector<const Element*> entries_of(const Element& owner, std::string_view set_kind) {
  std::vector<const Element*> entries;
  for (const Element& set : owner.children) {
    if (set.is(set_kind)) {
      for (const Element& entry : set.children) {
        if (entry.field == &set.kind->fields.back()) {
          entries.push_back(&entry);
        }
      }
    }
  }
  return entries;
}

Options with_parameters_of(const Element& resource, Options values) {
  for (const Element* pair : entries_of(resource, "instance_attributes")) {
    values[pair->get("name")] = pair->get("value");
  }
  return values;
}

bool uses_id_refs(const Element& resource) {
  bool found = false;
  for_each_element(resource,
                   [&found](const Element& each) { found = found || each.has("id-ref"); });
  return found;
}

bool is_monitored(const Element& resource) {
  return std::ranges::any_of(
             entries_of(resource, "operations"),
             [](const Element* op) {
               return op->get("name") == "monitor" &&
                      cib::parse_duration(op->get("interval")).value_or(Duration(0)) > Duration(0);
             }) ||
         uses_id_refs(resource);
}

bool is_promotable(const Element& resource) {
  const Element* const pair = find_pair(resource, "meta_attributes", "promotable");
  return resource.is("master") || (resource.is("clone") && pair != nullptr &&
                                   cib::parse_boolean(pair->get("value")).value_or(false));
}

class AgentChecker {
 public:
  AgentChecker(const Element& target, const AgentLookup& lookup, Problems& problems)
      : resources_(index_resources(target)), lookup_(lookup), problems_(problems) {}

  /// `inherited`: the parameters of the enclosing group or clone.
  void check_members(const Element& parent, const Options& inherited) {
    for (const Element& resource : parent.children) {
      if (!resource.is_changed || !resource.kind->is_resource()) {
        continue;
      }
      if (resource.kind->has_agent()) {
        check_resource(resource, inherited);
        continue;
      }
      check_members(resource, with_parameters_of(resource, inherited));
      if (is_promotable(resource) &&
          (resource.before == nullptr || !is_promotable(*resource.before))) {
        check_promotion(resource);
      }
    }
  }

 private:
  /// The resource's template, or the resource itself.
  const Element& definition_of(const Element& resource) const {
    const auto found = resources_.find(resource.get("template"));
    return found == resources_.end() ? resource : *found->second;
  }

  void check_promotion(const Element& clone) {
    bool may_promote = false;
    std::string message;
    for_each_element(clone, [&](const Element& member) {
      if (member.is("primitive")) {
        const model::AgentName name = definition_of(member).agent();
        may_promote = may_promote || !lookup_(name) || agent::has_action(*lookup_(name), "promote");
        message = cib_edit::cannot_promote(name.text(), member.id());
      }
    });
    if (!may_promote && !message.empty()) {
      problems_.overridable(clone.line, message);
    }
  }

  void check_names(const Element& resource, const char* set_kind, const char* noun,
                   const Strings& known) {
    const bool checks_all = has_new_agent(resource);
    for (const Element* entry : entries_of(resource, set_kind)) {
      const std::string& name = entry->get("name");
      if ((checks_all || entry->before == nullptr) && std::ranges::count(known, name) == 0) {
        const std::string agent = definition_of(resource).agent().text();
        problems_.overridable(
            entry->line,
            formatted("the agent {} has no {} '{}'{}", agent, noun, name,
                      problems_.suggestion(name, known,
                                           ". See 'mainstay resource describe " + agent + "'")));
      }
    }
  }

  void check_parameters(const Element& resource, const agent::AgentInfo& info,
                        const Options& inherited) {
    for (const Element* entry : entries_of(resource, "instance_attributes")) {
      for (const std::string& doubt :
           entry->is_changed
               ? cib_edit::doubtful_values(info, {{entry->get("name"), entry->get("value")}})
               : Strings()) {
        problems_.warning(entry->line, doubt);
      }
    }
    const auto missing_in = [&](const Element& each) {
      return cib_edit::missing_parameters(
          info, with_parameters_of(each, with_parameters_of(definition_of(each), inherited)));
    };
    const Strings known = has_new_agent(resource) ? Strings() : missing_in(*resource.before);
    for (const std::string& name : missing_in(resource)) {
      if (std::ranges::count(known, name) == 0 && !uses_id_refs(resource)) {
        problems_.overridable(resource.line,
                              formatted("resource '{}' lacks the required parameter '{}'. Add it",
                                        resource.id(), name));
      }
    }
  }

  void check_resource(const Element& resource, const Options& inherited) {
    const Element& definition = definition_of(resource);
    if (!definition.has("type")) {
      return;  // check_values() reports the missing template.
    }
    if (resource.is("primitive") && !is_monitored(resource) && !is_monitored(definition) &&
        (resource.before == nullptr || is_monitored(*resource.before))) {
      problems_.warning(resource.line,
                        formatted("resource '{}' has no recurring monitor, so its failures are not "
                                  "detected. Add a monitor operation",
                                  resource.id()));
    }
    if (!has_new_definition(resource) &&
        std::ranges::all_of(entries_of(resource, "operations"),
                            [](const Element* op) { return op->before != nullptr; })) {
      return;
    }
    const Result<agent::AgentInfo>& info = lookup_(definition.agent());
    if (!info) {
      if (has_new_definition(resource)) {
        problems_.overridable(resource.line, info.error().context);
      }
      return;
    }
    Strings parameters = {"trace_ra", "trace_file"};  // The shell library reads these.
    for (const agent::ParameterInfo& parameter : info->parameters) {
      parameters.push_back(parameter.name);
    }
    Strings actions = {"start", "stop", "monitor"};
    for (const agent::ActionInfo& action : info->actions) {
      actions.push_back(action.name);
    }
    check_names(resource, "instance_attributes", "parameter", parameters);
    check_names(resource, "operations", "operation", actions);
    if (resource.is("primitive")) {
      check_parameters(resource, *info, inherited);
    }
  }

  ResourceIndex resources_;
  const AgentLookup& lookup_;
  Problems& problems_;
};

}  // namespace

void add_agent_defaults(Element& file, const Element& current, const AgentLookup& lookup) {
  const ResourceIndex present = index_resources(current);
  for_each_element(file, [&](Element& resource) {
    if (resource.uses_agent_defaults) {
      const auto found = present.find(resource.id());
      complete_resource(resource, found == present.end() ? nullptr : found->second,
                        lookup(resource.agent()));
    }
  });
}

void check_agents(const Element& target, const AgentLookup& lookup, Problems& problems) {
  if (const Element* const resources = target.child("resources")) {
    AgentChecker(target, lookup, problems).check_members(*resources, {});
  }
}

bool has_new_definition(const Element& resource) {
  return resource.is_changed &&
         (has_new_agent(resource) ||
          with_parameters_of(resource, {}) != with_parameters_of(*resource.before, {}));
}

}  // namespace mainstay::config_yaml

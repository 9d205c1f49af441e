// SPDX-License-Identifier: Apache-2.0
// crm_resource: the parameters, meta attributes and utilization of a resource.
#include <array>
#include <optional>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/crm_tools/crm_resource.h"

namespace mainstay::cli::crm {
namespace {

using cib_edit::AttributePlace;

/// In the set that has the value, unless the request names a set.
AttributePlace place_in(const cib::Document& cib, const std::string& resource,
                        const ResourceRequest& request) {
  AttributePlace place{request.utilization ? AttributePlace::Section::capacity
                       : request.meta      ? AttributePlace::Section::meta
                                           : AttributePlace::Section::parameters,
                       resource, request.set_id, request.pair_id};
  if (const auto stored = cib_edit::stored_attributes(cib, place, request.subject);
      !stored.empty()) {
    place.set_id = stored.front().set_id;
  }
  return place;
}

bool has_own_value(const cib::Document& cib, const pugi::xml_node& resource,
                   const ResourceRequest& request) {
  const AttributePlace place = place_in(cib, cib_edit::id_of(resource), request);
  return !cib_edit::attributes_at(cib, place, request.subject).empty();
}

/// The resources to change, so that the change takes effect. The meta attribute of a member
/// overrides that of its group or clone. A resource that is cloned shares those of its clone.
Strings owners_to_change(const cib::Document& cib, const ResourceRequest& request) {
  const pugi::xml_node named = cib_edit::find_resource(cib, request.resource);
  if (!named || !request.meta || request.utilization || request.force) {
    return {request.resource};
  }
  Strings owners;
  for (const pugi::xpath_node& member : named.select_nodes(".//primitive | .//group")) {
    if (has_own_value(cib, member.node(), request)) {
      owners.push_back(cib_edit::id_of(member.node()));
    }
  }
  const auto is_clone = [](const pugi::xml_node& node) {
    return std::string_view(node.name()) == "clone";
  };
  if (is_clone(named.parent()) && !has_own_value(cib, named, request)) {
    owners.push_back(cib_edit::id_of(named.parent()));
  } else if (owners.empty() || !is_clone(named) || !named.child("primitive")) {
    owners.push_back(request.resource);
  }
  return owners;
}

std::string change_message(const cib::Document& before, const cib::Document& after,
                           const AttributePlace& place, const std::string& name) {
  const auto old = cib_edit::stored_attributes(before, place, name);
  const auto stored = cib_edit::stored_attributes(after, place, name);
  if (stored.empty()) {
    return old.empty() ? ""
                       : formatted("Deleted '{}' option: id={} name={}\n", place.owner,
                                   old.front().id, name);
  }
  return formatted("Set '{}' option: id={}{} name={} value={}\n", place.owner, stored.front().id,
                   old.empty() ? " set=" + stored.front().set_id : "", name, stored.front().value);
}

std::string redirection_message(const cib::Document& cib, const std::string& owner,
                                const ResourceRequest& request, const char* action) {
  const pugi::xml_node named = cib_edit::find_resource(cib, request.resource);
  if (owner == cib_edit::id_of(named.parent())) {
    return formatted("Performing {} of '{}' on '{}', the parent of '{}'\n", action, request.subject,
                     owner, request.resource);
  }
  const bool is_cloned = std::string_view(named.name()) == "clone" &&
                         owner == cib_edit::id_of(named.child("primitive"));
  return is_cloned ? formatted(
                         "A value for '{}' already exists in child '{}', performing {} on that "
                         "instead of '{}'\n",
                         request.subject, owner, action, request.resource)
                   : "";
}

/// An empty value deletes. `text` receives the output to print after the change is applied.
Result<CibChange> change_pairs(const Snapshot& at, const ResourceRequest& request,
                               const std::string& value, std::string& text) {
  CibChange all;
  text.clear();
  for (const std::string& owner : owners_to_change(at.cib, request)) {
    const AttributePlace place = place_in(at.cib, owner, request);
    const auto change = cib_edit::set_attributes(at.cib, place, {{request.subject, value}});
    if (!change) {
      return change.error();
    }
    all.edits.insert(all.edits.end(), change->edits.begin(), change->edits.end());
    text += redirection_message(at.cib, owner, request, value.empty() ? "delete" : "update");
    if (cib::Document after = at.cib; after.apply(change->edits, {}, at.now.utc)) {
      text += change_message(at.cib, after, place, request.subject);
    }
  }
  return all;
}

Result<CibChange> change_element(const Snapshot& at, const ResourceRequest& request,
                                 const std::string& value, std::string& text) {
  const pugi::xml_node resource = cib_edit::find_resource(at.cib, request.resource);
  if (!resource) {
    return cib_edit::no_such_resource(request.resource);
  }
  using Kind = cib::Edit::Kind;
  CibChange change;
  change.edits.push_back({.kind = value.empty() ? Kind::unset_attributes : Kind::set_attributes,
                          .path = cib_edit::path_of(resource),
                          .attributes = {{request.subject, value}}});
  text = value.empty() ? formatted("Deleted attribute: {}\n", request.subject)
                       : formatted("Set attribute: name={} value={}\n", request.subject, value);
  return change;
}

int change_parameter(Run& run, const ResourceRequest& request, const std::string& value) {
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  std::string text;
  const int code = run.perform(*snapshot, [&](const Snapshot& at) {
    return (request.on_element ? change_element : change_pairs)(at, request, value, text);
  });
  if (code == kOk) {
    run.print(text);
  }
  return code;
}

int set_parameter(Run& run, const ResourceRequest& request) {
  return request.value.empty()
             ? run.print_error(kUsage, "You need to supply a value with the -v option")
             : change_parameter(run, request, request.value);
}

int delete_parameter(Run& run, const ResourceRequest& request) {
  return change_parameter(run, request, "");
}

/// The value that the cluster uses. It may come from a group, a template, a referenced set or the
/// defaults.
std::optional<std::string> effective_value(const KnownState& known,
                                           const ResourceRequest& request) {
  const cib::Document& cib = known.snapshot.cib;
  if (request.on_element) {
    const pugi::xml_attribute found =
        cib_edit::find_resource(cib, request.resource).attribute(request.subject.c_str());
    return found ? std::optional<std::string>(found.value()) : std::nullopt;
  }
  if (!request.meta) {
    const auto own =
        cib_edit::attributes_at(cib, place_in(cib, request.resource, request), request.subject);
    if (!own.empty() || request.utilization) {
      return own.empty() ? std::nullopt : std::optional(own.front().second);
    }
  }
  for (const model::Resource& resource : known.state.resources) {
    if (resource.id == request.resource || resource.base == request.resource) {
      const model::Values& values = request.meta ? resource.meta : resource.parameters.common;
      const auto found = values.find(request.subject);
      return found == values.end() ? std::nullopt : std::optional(found->second);
    }
  }
  return std::nullopt;
}

int get_parameter(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto value = effective_value(*known, request);
  if (!value) {
    return run.print_error(fail(Errc::not_found, "Attribute '" + request.subject +
                                                     "' not found for '" + request.resource + "'"));
  }
  if (run.as_xml()) {
    run.xml().open("list", {{"name", "attributes"}, {"count", "1"}});
    run.xml().add_text("item", *value, {{"name", request.subject}});
    run.xml().close();
  }
  run.print(*value + "\n");
  return kOk;
}

}  // namespace

std::span<const ResourceAction> attribute_actions() {
  static constexpr auto kActions = std::to_array<ResourceAction>(
      {{"-g,--get-parameter", "Show the value of this parameter", get_parameter, true, true},
       {"-p,--set-parameter", "Set this parameter to --parameter-value", set_parameter, true, true},
       {"-d,--delete-parameter", "Delete this parameter", delete_parameter, true, true}});
  return kActions;
}

}  // namespace mainstay::cli::crm

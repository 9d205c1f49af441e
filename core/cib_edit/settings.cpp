// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/settings.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/option_check.h"

namespace mainstay::cib_edit {
namespace {

bool is_property_set(const cib::Document& cib, const std::string& name) {
  return has_writable_value(section(cib, "crm_config"), "cluster_property_set", name) ||
         !property(cib, name).empty();
}

}  // namespace

Result<CibChange> set_properties(const cib::Document& cib, const Options& values, bool force) {
  if (values.empty()) {
    return fail(Errc::invalid_input, "'property set' requires at least one NAME=VALUE");
  }
  Strings errors;
  for (const auto& [name, value] : values) {
    const cib::Option* const known = cib::find_option(cib::OptionOwner::cluster, name);
    if (known != nullptr) {
      const std::string problem = value.empty() ? "" : value_error(*known, name, value);
      if (!problem.empty()) {
        errors.push_back(problem);
      }
    } else if (!value.empty() || !is_property_set(cib, name)) {  // whatever is there may be removed
      errors.push_back(
          unknown_option_text(cib::OptionOwner::cluster, "cluster property option", name, value));
    }
  }
  if (!errors.empty() && !force) {
    return fail(Errc::invalid_input, overridable_errors(errors));
  }
  CibChange change;
  change.warnings = errors.empty() ? doubts_about(cib::OptionOwner::cluster, values) : errors;
  FreshIds ids(cib);
  assign_values(change, ids, section(cib, "crm_config"), "cluster_property_set",
                "cib-bootstrap-options", values);
  return change;
}

Result<CibChange> unset_properties(const cib::Document& cib, const Strings& names, bool force) {
  Options values;
  Strings unset;
  for (const std::string& name : names) {
    if (!is_property_set(cib, name)) {
      unset.push_back(name);
    } else {
      values[name] = "";
    }
  }
  for (const std::string& name : unset) {
    if (const std::size_t equals = name.find('='); equals != std::string::npos && !force) {
      return fail(
          Errc::invalid_input,
          formatted("'{}' is not a name. To remove the property, run: mainstay property unset {}",
                    name, name.substr(0, equals)));
    }
  }
  if (!unset.empty() && !force) {
    return fail(Errc::not_found, formatted("Cannot remove propert{} {}, {} not present in property "
                                           "set 'cib-bootstrap-options', use --force to override",
                                           unset.size() == 1 ? "y" : "ies", quoted_list(unset),
                                           unset.size() == 1 ? "it is" : "they are"));
  }
  if (values.empty()) {
    return CibChange{};
  }
  return set_properties(cib, values, true);
}

Result<std::string> description_of(const cib::Document& cib, const std::string& id) {
  const pugi::xml_node element = find_by_id(cib, id);
  if (id.empty() || !element) {
    return fail(Errc::not_found, "'" + id + "' does not exist");
  }
  if (!is_resource(element) && !cib::is_one_of(element.name(), {"acl_permission", "acl_role",
                                                                "alert", "node", "recipient"})) {
    return fail(Errc::invalid_input,
                formatted("'{}' is a {}, which cannot have a description", id, element.name()));
  }
  return std::string(element.attribute("description").value());
}

Result<CibChange> set_description(const cib::Document& cib, const std::string& id,
                                  const std::string& text) {
  if (const auto present = description_of(cib, id); !present) {
    return present.error();
  }
  CibChange change;
  change.edits.push_back(
      {.kind = text.empty() ? cib::Edit::Kind::unset_attributes : cib::Edit::Kind::set_attributes,
       .path = path_of(find_by_id(cib, id)),
       .attributes = {{"description", text}}});
  return change;
}

Result<CibChange> set_node_attribute(const cib::Document& cib, const Strings& nodes,
                                     const std::string& name, const std::string& value) {
  CibChange change;
  Strings lost;
  for (const std::string& uname : nodes) {
    const auto one =
        assign_attributes(cib, {AttributePlace::Section::nodes, uname, ""}, {{name, value}});
    if (one) {
      change.edits.append_range(one->edits);
      change.assigned.append_range(one->assigned);
    } else {
      lost.push_back(one.error().context);
    }
  }
  if (!lost.empty()) {
    return fail(Errc::not_found, join(lost, "\nError: "));
  }
  return change;
}

}  // namespace mainstay::cib_edit

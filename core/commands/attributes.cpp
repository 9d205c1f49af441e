// SPDX-License-Identifier: Apache-2.0
#include "core/commands/attributes.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/client/output.h"

namespace mainstay::cli {
namespace {

const char* heading_of(cib_edit::AttributePlace::Section section) {
  return section == cib_edit::AttributePlace::Section::nodes         ? "Node Attributes"
         : section == cib_edit::AttributePlace::Section::utilization ? "Node Utilization"
                                                                     : "Resource Utilization";
}

Strings resource_names(const cib::Document& cib) {
  Strings names;
  for (const pugi::xml_node resource : cib_edit::section(cib, "resources").children()) {
    for (const pugi::xml_node primitive : cib_edit::primitives_of(resource)) {
      names.emplace_back(primitive.attribute("id").value());
    }
  }
  return names;
}

/// " node1: loc=office", a line for each owner that has any.
std::string attributes_text(const cib::Document& cib, cib_edit::AttributePlace::Section section,
                            const Strings& owners, const std::string& only) {
  std::string text = formatted("{}:\n", heading_of(section));
  const cib::Settings settings(cib);
  const bool is_of_resources = section == cib_edit::AttributePlace::Section::capacity;
  const char* const set_tag =
      section == cib_edit::AttributePlace::Section::nodes ? "instance_attributes" : "utilization";
  for (const std::string& owner : owners) {
    std::string line;
    const pugi::xml_node element =
        is_of_resources ? cib_edit::find_resource(cib, owner) : cib_edit::find_node(cib, owner);
    for (const auto& [name, value] : settings.values_of(element, set_tag)) {
      line += only.empty() || only == name ? formatted(" {}={}", name, value) : "";
    }
    text += line.empty() ? "" : formatted(" {}:{}\n", owner, line);
  }
  return text;
}

}  // namespace

Result<CommandResult> show_or_set_attributes(const Snapshot& at, const CommandArgs& request,
                                             cib_edit::AttributePlace::Section section) {
  const Strings& args = request.args;
  if (args.empty()) {
    return CommandResult(attributes_text(at.cib, section,
                                         section == cib_edit::AttributePlace::Section::capacity
                                             ? resource_names(at.cib)
                                             : cib_edit::node_names(at.cib),
                                         request.value_of("name")));
  }
  if (args.size() == 1) {
    if (section != cib_edit::AttributePlace::Section::capacity &&
        std::ranges::count(cib_edit::all_node_names(at.cib), args[0]) == 0) {
      print_warning(formatted("'{}' is not a node. To show all nodes, omit it", args[0]));
    }
    return CommandResult(attributes_text(at.cib, section, args, request.value_of("name")));
  }
  if (section == cib_edit::AttributePlace::Section::capacity &&
      std::string_view(cib_edit::find_resource(at.cib, args[0]).name()) != "primitive") {
    return fail(Errc::not_found, "Unable to find a resource: " + args[0]);
  }
  const auto values = parse_options(Strings(args.begin() + 1, args.end()));
  if (section != cib_edit::AttributePlace::Section::nodes && values) {
    for (const auto& [name, value] : *values) {
      if (!value.empty() && !cib::fits(cib::ValueKind::integer, value)) {
        return fail(Errc::invalid_input, formatted("Value of utilization attribute must be "
                                                   "integer: '{}={}'",
                                                   name, value));
      }
    }
  }
  return values ? answer(cib_edit::assign_attributes(at.cib, {section, args[0], ""}, *values))
                : values.error();
}

}  // namespace mainstay::cli

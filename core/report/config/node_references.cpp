// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/node_references.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/fencing/device.h"
#include "core/forecast/fencing_forecast.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

bool refers_to_node(const pugi::xml_node& element, const char* attribute, const std::string& node) {
  return fencing::is_same_node(element.attribute(attribute).value(), node);
}

Strings devices_naming(const cib::Document& cib, const std::string& node) {
  Strings ids;
  for (const std::string& id : cib_edit::device_ids(cib)) {
    const pugi::xml_node resource = cib_edit::find_resource(cib, id);
    fencing::Device device;
    for (const char* name : {"pcmk_host_list", "pcmk_host_map"}) {
      device.parameters[name] = cib_edit::parameter_of(cib, resource, name);
    }
    if (fencing::can_fence(device, node)) {
      ids.push_back(id);
    }
  }
  return ids;
}

Strings constraints_naming(const cib::Document& cib, const std::string& node) {
  const auto compares_name = [&node](const pugi::xml_node& expression) {
    return expression.attribute("attribute").value() == std::string_view("#uname") &&
           refers_to_node(expression, "value", node);
  };
  Strings ids;
  for (const pugi::xml_node location :
       cib_edit::section(cib, "constraints").children("rsc_location")) {
    if (refers_to_node(location, "node", node) || !location.find_node(compares_name).empty()) {
      ids.push_back(cib_edit::id_of(location));
    }
  }
  return ids;
}

bool has_fencing_level(const cib::Document& cib, const std::string& node) {
  const auto targets_node = [&node](const pugi::xml_node& level) {
    return refers_to_node(level, "target", node);
  };
  return !cib_edit::section(cib, "fencing-topology").find_child(targets_node).empty();
}

}  // namespace

std::optional<std::string> node_references_warning(const cib::Document& cib,
                                                   const std::string& node) {
  Strings parts;
  if (const Strings ids = devices_naming(cib, node); !ids.empty()) {
    parts.push_back(
        formatted("Fence devices: {} (use 'mainstay stonith update' or 'mainstay stonith delete')",
                  quoted_list(ids)));
  }
  if (has_fencing_level(cib, node)) {
    parts.push_back(
        formatted("Fencing levels (use 'mainstay stonith level clear target {}')", node));
  }
  if (const Strings ids = constraints_naming(cib, node); !ids.empty()) {
    parts.push_back(
        formatted("Location constraints: {} (use 'mainstay constraint delete')", quoted_list(ids)));
  }
  if (parts.empty()) {
    return std::nullopt;
  }
  return formatted("the configuration still refers to the removed node '{}'. {}", node,
                   join(parts, ". "));
}

std::optional<std::string> new_node_warning(cib::Document cib, const std::string& node,
                                            LocalTime now) {
  if (!cib_edit::find_node(cib, node)) {
    pugi::xml_node entry =
        cib.mutable_root().child("configuration").child("nodes").append_child("node");
    entry.append_attribute("id") = node.c_str();
    entry.append_attribute("uname") = node.c_str();
  }
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  // A node reports its watchdog only when it has joined.
  if (!state || !state->options.fencing_enabled || state->options.have_watchdog ||
      forecast::forecast_fencing(cib, *state, node, fencing::Places::all).impossible.empty()) {
    return std::nullopt;
  }
  return formatted(
      "no device can fence {0}. If that node is lost, its resources cannot fail over. "
      "Create a device with: mainstay stonith create ID AGENT pcmk_host_list={0}",
      node);
}

}  // namespace mainstay::report

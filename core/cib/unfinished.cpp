// SPDX-License-Identifier: Apache-2.0
#include "core/cib/unfinished.h"

#include <pugixml.hpp>

#include "core/cib/tree.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {

std::vector<std::string> pending_changes(const Document& document,
                                         const std::set<std::string>& nodes) {
  const auto is_pending_change = [](const pugi::xml_node& entry) {
    const std::string_view task = value_of(entry, "operation");
    return entry.attribute("op-status").as_int() == model::kOpPending && task != "monitor" &&
           task != "notify" && !task.starts_with("reload");
  };
  std::vector<std::string> resources;
  for (const std::string& node : nodes) {
    const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
    for (const pugi::xml_node& history : state.child("lrm").child("lrm_resources").children()) {
      if (history.find_child(is_pending_change)) {
        resources.emplace_back(value_of(history, "id"));
      }
    }
  }
  return resources;
}

bool has_failed_stop(const Document& document, const std::string& node,
                     const std::string& resource) {
  const pugi::xml_node histories =
      find_node_state(TreeAccess::of(document), node).child("lrm").child("lrm_resources");
  const pugi::xml_node last = child_with(child_with(histories, "lrm_resource", "id", resource),
                                         "lrm_rsc_op", "id", resource + "_last_0");
  return value_of(last, "operation") == "stop" &&
         last.attribute("op-status").as_int() != model::kOpPending &&
         last.attribute("rc-code").as_int() != model::kOcfOk;
}

}  // namespace mainstay::cib

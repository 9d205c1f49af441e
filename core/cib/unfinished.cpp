// SPDX-License-Identifier: Apache-2.0
#include "core/cib/unfinished.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/print.h"
#include "core/cib/query.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {
namespace {

pugi::xml_node histories_on(const Document& document, const std::string& node) {
  return find_node_state(TreeAccess::of(document), node).child("lrm").child("lrm_resources");
}

}  // namespace

pugi::xml_node last_action_of(const pugi::xml_node& history) {
  return child_with(history, "lrm_rsc_op", "id", std::string(value_of(history, "id")) + "_last_0");
}

Edit pending_reversal(const Document& document, const std::string& node,
                      const std::string& resource, const std::string& key) {
  Edit edit = result_removal(node, resource,
                             formatted("{}:{};{}", model::kOpPending, model::kOcfUnknown, key));
  edit.kind = Edit::Kind::remove;
  if (const auto last = last_action_of(find_history(TreeAccess::of(document), node, resource))) {
    edit.kind = Edit::Kind::replace;
    print(edit.xml, last, 0);
  }
  return edit;
}

std::vector<std::string> unconfirmed_changes(const Document& document, const std::string& node) {
  const auto is_pending_change = [](const pugi::xml_node& entry) {
    const std::string_view task = value_of(entry, "operation");
    return entry.attribute("op-status").as_int() == model::kOpPending && task != "monitor" &&
           task != "notify" && !task.starts_with("reload");
  };
  std::vector<std::string> resources;
  for (const pugi::xml_node& history : histories_on(document, node).children()) {
    const pugi::xml_node last = last_action_of(history);
    const std::string_view task = value_of(last, "operation");
    if (history.find_child(is_pending_change) ||
        ((task == "demote" || task == "stop") &&
         last.attribute("rc-code").as_int() != model::kOcfOk)) {
      resources.emplace_back(value_of(history, "id"));
    }
  }
  return resources;
}

bool may_miss_arrival(const Document& document, const std::string& node) {
  const auto is_running = [](const pugi::xml_node& history) {
    const pugi::xml_node last = last_action_of(history);
    const std::string_view task = value_of(last, "operation");
    const int rc = last.attribute("rc-code").as_int(model::kOcfUnknown);
    return task != "stop" && task != "migrate_to" &&
           (rc == model::kOcfOk || rc == model::kOcfRunningPromoted);
  };
  const pugi::xml_node histories = histories_on(document, node);
  return histories.parent().parent().attribute("remote_node") &&
         histories.find_child(
             [](const pugi::xml_node& each) { return each.attribute(kArrivingFrom); }) &&
         !histories.find_child(is_running);
}

bool has_failed_stop(const Document& document, const std::string& node,
                     const std::string& resource) {
  const pugi::xml_node last =
      last_action_of(child_with(histories_on(document, node), "lrm_resource", "id", resource));
  return value_of(last, "operation") == "stop" &&
         last.attribute("op-status").as_int() != model::kOpPending &&
         last.attribute("rc-code").as_int() != model::kOcfOk;
}

}  // namespace mainstay::cib

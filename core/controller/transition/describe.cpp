// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/describe.h"

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

std::string describe(const std::string& task, const std::string& resource, const std::string& node,
                     Duration interval) {
  std::string text = task == "monitor" && interval == Duration{0} ? "probe" : task;
  if (!resource.empty()) {
    text += " " + resource;
  }
  if (!node.empty()) {
    text += " on " + node;
  }
  return text;
}

}  // namespace

bool unfences(const model::GraphAction& action) {
  const auto how = action.meta.find("stonith_action");
  return how != action.meta.end() && how->second == "on";
}

const std::string& subject_of(const model::GraphAction& action) {
  return is_notification(action, "pre") ? action.meta.at("notify_operation") : action.task;
}

std::string failed_fencing_text(const std::string& node, const std::string& reason) {
  return formatted(
      "fencing failed ({}). Repair the fence device, or power off the node manually and then run "
      "`mainstay stonith confirm {}`",
      reason, node);
}

std::string describe(const model::GraphAction& action) {
  if (action.kind == model::ActionKind::fence) {
    return (unfences(action) ? "unfence " : "fence ") + action.node;
  }
  return describe(action.task, action.resource, action.node, action.interval);
}

std::string describe(const DispatchedAction& action) {
  return describe(action.task, action.resource, action.node, action.interval);
}

}  // namespace mainstay::controller

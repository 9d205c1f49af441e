// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::pseudo {

using agent::ActionContext;
using agent::ActionResult;

std::string parameter_or(const ActionContext& context, std::string_view name,
                         std::string fallback) {
  const std::string_view given = context.parameter(name);
  return given.empty() ? std::move(fallback) : std::string(given);
}

StateFile state_file_of(const ActionContext& context, const std::string& prefix) {
  std::string_view resource = context.resource_id();
  if (context.meta("globally-unique").value_or("false") == "false") {
    resource = resource.substr(0, resource.find(':'));
  }
  return StateFile(parameter_or(context, "state",
                                "/var/run/" + prefix + "-" + std::string(resource) + ".state"));
}

ActionResult mark_started(const StateFile& file) {
  if (const auto error = file.create()) {
    return ActionResult::failed("cannot create state file " + file.path() + ": " + error.message());
  }
  return ActionResult::ok();
}

ActionResult mark_stopped(const StateFile& file) {
  if (const auto error = file.remove()) {
    return ActionResult::failed("cannot remove state file " + file.path() + ": " + error.message());
  }
  return ActionResult::ok();
}

ActionResult check_directory(const ActionContext& context, const StateFile& file,
                             agent::OcfExitCode code) {
  if (context.check_level() == 10 && !file.is_writable()) {
    return {code, "the directory of " + file.path() + " is not writable"};
  }
  return ActionResult::ok();
}

ActionResult publish(const ActionContext& context, const std::string& name,
                     const std::string& value, std::chrono::milliseconds dampening) {
  if (!context.set_attribute(name, value, dampening)) {
    return ActionResult::failed("no connection to the cluster; cannot set node attribute " + name);
  }
  return ActionResult::ok();
}

}  // namespace mainstay::pseudo

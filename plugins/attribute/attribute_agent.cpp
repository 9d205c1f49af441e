// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:attribute: a node attribute that shows whether the resource runs on the node.
#include <array>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/base/process.h"
#include "plugins/shared/process/cluster_tool.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::attribute {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "state",
     .shortdesc = "State file",
     .longdesc = "The file that exists while the resource is running. The default is "
                 "/var/run/opa-RESOURCE.state.",
     .unique = true},
    {.name = "name",
     .shortdesc = "Attribute name",
     .longdesc = "The name of the node attribute. The default is opa-RESOURCE.",
     .unique = true},
    {.name = "active_value",
     .shortdesc = "Value after a start",
     .longdesc = "The value of the attribute while the resource is running on the node.",
     .default_value = "1"},
    {.name = "inactive_value",
     .shortdesc = "Value after a stop",
     .longdesc = "The value of the attribute after the resource has stopped on the node.",
     .default_value = "0"},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "reload"},
    {.name = "migrate_to"},
    {.name = "migrate_from"},
    {.name = "validate-all"},
    {.name = "meta-data", .timeout_ms = 5'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "attribute",
    .version = "1.2",
    .shortdesc = "Node attribute that follows a resource",
    .longdesc =
        "Sets a node attribute to one value at a start and to another value at a stop. "
        "Rules can use the attribute to depend on the location of the resource.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_DAC_OVERRIDE",  // Pacemaker's sockets belong to the user hacluster.
    .tested_scripts = "2.1.5=f49cf5c9cf64 3.0.0/3.0.3=ecea9c9adb31",
    .script_defaults = "state name",
};

pseudo::StateFile state_file(const ActionContext& context) {
  return pseudo::state_file_of(context, "opa");
}

std::string name_of(const ActionContext& context) {
  return pseudo::parameter_or(context, "name", "opa-" + std::string(context.resource_id()));
}

/// The attribute's value in the cluster, "" if it is not set, and no value if the query fails. The
/// plugin API cannot read attributes.
std::optional<std::string> query(const ActionContext& context) {
  constexpr int kNoSuchObject = 105;
  constexpr std::string_view kKey = " value=\"";
  const auto reply = run_process(
      {.arguments = {process::cluster_tool(context, "attrd_updater"), "-Q", "-n", name_of(context)},
       .search_path = true,
       .timeout = context.timeout() / 2});
  if (reply && reply->exit_status == kNoSuchObject) {
    return "";
  }
  if (!reply || reply->exit_status != 0) {
    return std::nullopt;
  }
  const std::size_t key = reply->output.find(kKey);
  if (key == std::string::npos) {
    return "";
  }
  const std::string rest = reply->output.substr(key + kKey.size());
  return rest.substr(0, rest.rfind('"'));
}

ActionResult enter(const ActionContext& context, const ActionResult& marked, const char* value) {
  return marked.code == OcfExitCode::success
             ? pseudo::publish(context, name_of(context), std::string(context.parameter(value)))
             : marked;
}

class AttributeAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    return enter(context, pseudo::mark_started(state_file(context)), "active_value");
  }

  ActionResult stop(const ActionContext& context) override {
    // A node on which the resource never ran does not get the attribute.
    if (!state_file(context).exists() && monitor(context).code == OcfExitCode::not_running) {
      return ActionResult::ok();
    }
    return enter(context, pseudo::mark_stopped(state_file(context)), "inactive_value");
  }

  ActionResult monitor(const ActionContext& context) override {
    const bool is_started = state_file(context).exists();
    const std::string expected(context.parameter(is_started ? "active_value" : "inactive_value"));
    const auto value = query(context);
    if (!value) {
      context.log(agent::LogSeverity::warning, "cannot query node attribute " + name_of(context));
    } else if (*value != expected && (is_started || !value->empty())) {
      return ActionResult::failed("node attribute " + name_of(context) + " is '" + *value +
                                  "' instead of '" + expected + "'");
    }
    return is_started ? ActionResult::ok() : ActionResult::not_running();
  }

  ActionResult validate_all(const ActionContext& context) override {
    if (context.parameter("active_value") == context.parameter("inactive_value")) {
      return ActionResult::misconfigured("active_value and inactive_value must differ");
    }
    return pseudo::check_directory(context, state_file(context), OcfExitCode::err_perm);
  }

  ActionResult reload(const ActionContext& context) override { return start(context); }
  ActionResult migrate_to(const ActionContext& context) override { return stop(context); }
  ActionResult migrate_from(const ActionContext& context) override { return start(context); }
};

}  // namespace
}  // namespace mainstay::attribute

MAINSTAY_AGENT_PLUGIN(mainstay::attribute::AttributeAgent, mainstay::attribute::kDescription)

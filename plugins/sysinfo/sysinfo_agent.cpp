// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:SysInfo: node attributes for the CPUs, the memory and the free disk space.
#include <array>
#include <fstream>
#include <sstream>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/shared/pseudo/numbers.h"
#include "plugins/shared/pseudo/steps.h"
#include "plugins/sysinfo/disk_space.h"
#include "plugins/sysinfo/host_facts.h"

namespace mainstay::sysinfo {
namespace {

using agent::ActionContext;
using agent::ActionResult;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "pidfile",
     .shortdesc = "State file",
     .longdesc = "The file that exists while the resource is running. The default is "
                 "/var/run/SysInfo-RESOURCE.",
     .unique = true},
    {.name = "delay",
     .shortdesc = "Dampening",
     .longdesc = "The time that the cluster waits for further changes before it writes a value.",
     .default_value = "0s"},
    {.name = "disks",
     .shortdesc = "Additional filesystems",
     .longdesc = "Paths or mounted devices to check in addition to /, separated by spaces. The "
                 "attribute for /var/log is var_log_free.",
     .reloadable = true},
    {.name = "disk_unit",
     .shortdesc = "Unit of free disk space",
     .longdesc = "The unit of the disk attributes: B, K, M, G, T or P.",
     .default_value = "G",
     .reloadable = true},
    {.name = "min_disk_free",
     .shortdesc = "Limit for free disk space",
     .longdesc = "The attribute #health_disk is red if a filesystem has this much free space or "
                 "less, such as 500M. The default unit is disk_unit. Both sizes are rounded down "
                 "to disk_unit for the comparison.",
     .default_value = "",
     .reloadable = true},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "monitor", .interval_ms = 60'000},
    {.name = "reload-agent"},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 30'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "SysInfo",
    .shortdesc = "Node attributes for CPU, memory and disks",
    .longdesc =
        "Sets the node attributes arch, os, cpu_info, cpu_speed, cpu_cores, cpu_load, "
        "ram_total, ram_free, free_swap, root_free and #health_disk.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_DAC_READ_SEARCH",
    .tested_scripts = "2.1.5=d5f35cc26561 3.0.0/3.0.3=700ffb815411",
    .script_defaults = "pidfile",
};

pseudo::StateFile state_file(const ActionContext& context) {
  return pseudo::StateFile(pseudo::parameter_or(
      context, "pidfile", "/var/run/SysInfo-" + std::string(context.resource_id())));
}

std::int64_t disk_unit(const ActionContext& context) {
  constexpr std::int64_t kGigabyte = 1 << 30;
  return unit_bytes(context.parameter("disk_unit")).value_or(kGigabyte);
}

std::map<std::string, std::string> disk_facts(const ActionContext& context) {
  const std::int64_t unit = disk_unit(context);
  const auto minimum = parse_megabytes(context.parameter("min_disk_free"), unit);
  std::map<std::string, std::string> facts = {{"#health_disk", "green"}};
  std::istringstream disks("/ " + std::string(context.parameter("disks")));
  for (std::string disk; disks >> disk;) {
    const auto free = free_megabytes(disk);
    if (!free) {
      context.log(agent::LogSeverity::warning, "cannot determine the free space of " + disk);
      continue;
    }
    facts[disk_attribute(disk)] = std::to_string(in_unit(*free, unit));
    if (minimum && in_unit(*free, unit) <= in_unit(*minimum, unit)) {
      facts["#health_disk"] = "red";
    }
  }
  return facts;
}

ActionResult report(const ActionContext& context) {
  const auto dampening =
      pseudo::read_interval(context.parameter("delay")).value_or(std::chrono::seconds(0));
  auto facts = host_facts();
  facts.merge(disk_facts(context));
  ActionResult result;
  for (const auto& [name, value] : facts) {
    result = pseudo::publish(context, name, value, dampening);
  }
  return result;
}

class SysInfoAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    const std::string path = state_file(context).path();
    // The script requires this content.
    if (!(std::ofstream(path) << "0\n" << std::flush)) {
      return ActionResult::failed("cannot write state file " + path);
    }
    return report(context);
  }

  ActionResult stop(const ActionContext& context) override {
    return pseudo::mark_stopped(state_file(context));
  }

  ActionResult monitor(const ActionContext& context) override {
    return state_file(context).exists() ? report(context) : ActionResult::not_running();
  }

  ActionResult validate_all(const ActionContext& context) override {
    if (!unit_bytes(pseudo::parameter_or(context, "disk_unit", "G"))) {
      return ActionResult::misconfigured("disk_unit must be B, K, M, G, T or P");
    }
    if (!parse_megabytes(pseudo::parameter_or(context, "min_disk_free", "0"), disk_unit(context))) {
      return ActionResult::misconfigured("min_disk_free must be a size, such as 500M");
    }
    if (!pseudo::read_interval(pseudo::parameter_or(context, "delay", "0"))) {
      return ActionResult::misconfigured("delay must be a duration, such as 5s");
    }
    return ActionResult::ok();
  }

  ActionResult reload(const ActionContext&) override { return ActionResult::ok(); }
};

}  // namespace
}  // namespace mainstay::sysinfo

MAINSTAY_AGENT_PLUGIN(mainstay::sysinfo::SysInfoAgent, mainstay::sysinfo::kDescription)

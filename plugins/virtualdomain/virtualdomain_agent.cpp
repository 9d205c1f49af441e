// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:VirtualDomain: watches the domain, and reads its state without virsh.
#include <array>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/read_file.h"
#include "core/base/words.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"
#include "plugins/virtualdomain/hypervisor.h"

namespace mainstay::virtualdomain {
namespace {

using agent::ActionContext;

constexpr std::size_t kMaxConfigBytes = 1 << 20;

/// Like the script, this requires the name element on a line of its own.
std::optional<std::string> name_in(std::string_view config) {
  constexpr std::string_view kOpen = "<name>";
  while (!config.empty()) {
    const std::string_view line = take_until(config, '\n');
    const std::size_t open = line.find(kOpen);
    const std::size_t close = line.rfind("</name>");
    if (open < close && close != std::string_view::npos) {
      return std::string(line.substr(open + kOpen.size(), close - open - kOpen.size()));
    }
  }
  return std::nullopt;
}

/// A URI with a transport or a host may start ssh or prompt for a password.
bool is_local(std::string_view uri) {
  const std::string_view driver = take_until(uri, ':');
  return driver.empty() || (!driver.contains('+') && uri.starts_with("///"));
}

std::optional<Domain> domain_of(const ActionContext& context) {
  const std::string uri(context.parameter("hypervisor"));
  const auto config = read_file(std::string(context.parameter("config")), kMaxConfigBytes);
  const auto name = config ? name_in(*config) : std::nullopt;
  return name && is_local(uri) ? std::optional(Domain{uri, *name}) : std::nullopt;
}

/// Whether each monitor of the script runs other programs or saves the configuration.
bool has_periodic_work(const ActionContext& context) {
  return !context.parameter("monitor_scripts").empty() || context.is_true("save_config_on_stop") ||
         context.is_true("sync_config_on_stop");
}

bool maintains_utilization(const ActionContext& context) {
  constexpr std::array<std::string_view, 3> kKinds = {"cpu", "host_memory", "hv_memory"};
  return std::any_of(kKinds.begin(), kKinds.end(), [&](std::string_view kind) {
    return context.is_true("autoset_utilization_" + std::string(kind)) ||
           context.is_true("unset_utilization_" + std::string(kind));
  });
}

class VirtualDomainAgent final : public agent::PartialAgent {
 public:
  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    const auto domain = domain_of(context);
    return domain ? hypervisor_.watch(context, *domain, watcher) : agent::WatchStart();
  }

  std::optional<std::string> observe(const ActionContext& context) override {
    const auto domain = domain_of(context);
    if (!domain || has_periodic_work(context)) {
      return std::nullopt;
    }
    partial::Observation seen;
    seen.add(hypervisor_.state_of(context, *domain));
    seen.add_file(context.parameter("config"));
    seen.add_program("virsh");
    if (maintains_utilization(context)) {
      seen.add(definition_.resource_definition(context));
    }
    return seen.text();
  }

 private:
  Hypervisor hypervisor_;
  partial::ClusterValue definition_;
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "autoset_utilization_cpu", .default_value = "true"},
    {.name = "autoset_utilization_host_memory", .default_value = "true"},
    {.name = "autoset_utilization_hv_memory", .default_value = "true"},
    {.name = "config"},
    {.name = "hypervisor"},
    {.name = "force_stop"},
    {.name = "migration_transport"},
    {.name = "migration_user"},
    {.name = "migration_downtime"},
    {.name = "migration_speed"},
    {.name = "migration_network_suffix"},
    {.name = "migrateuri"},
    {.name = "migrate_options"},
    {.name = "monitor_scripts"},
    {.name = "unset_utilization_cpu"},
    {.name = "unset_utilization_host_memory"},
    {.name = "unset_utilization_hv_memory"},
    {.name = "migrateport"},
    {.name = "remoteuri"},
    {.name = "save_config_on_stop"},
    {.name = "sync_config_on_stop"},
    {.name = "snapshot"},
    {.name = "backingfile"},
    {.name = "stateless"},
    {.name = "copyindirs"},
    {.name = "shutdown_mode"},
    {.name = "start_resources"},
});

constexpr agent::Description kDescription{
    .type = "VirtualDomain",
    .parameters = kParameters,
    .tested_scripts = "4.12/4.16=7ee63807aea7 4.18=9e5acf64bcf4",
};

}  // namespace
}  // namespace mainstay::virtualdomain

MAINSTAY_AGENT_PLUGIN(mainstay::virtualdomain::VirtualDomainAgent,
                      mainstay::virtualdomain::kDescription)

// SPDX-License-Identifier: Apache-2.0
#include "core/operations/cluster_checks.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/fencing/fencing_config.h"
#include "core/forecast/fencing_faults.h"
#include "core/model/node_kind.h"
#include "core/model/operation_codes.h"
#include "core/operations/drill_record.h"
#include "core/operations/reboot_steps.h"
#include "core/report/config/verify.h"

namespace mainstay::operations {
namespace {

constexpr std::size_t kMaxCheckedRemotes = 32;

bool is_unit(const model::AgentName& agent) {
  return cib::is_one_of(agent.standard, {"systemd", "service"});
}

Strings units_of(const model::AgentName& agent) {
  Strings units;
  if (is_unit(agent) || agent.standard == "lsb") {
    units.push_back(agent.type);
  }
  for (const distributions::UnitOfAgent& known : distributions::kUnitsOfAgents) {
    if (agent.standard == "ocf" && agent.type == known.agent) {
      units.emplace_back(known.unit);
    }
  }
  return units;
}

/// Resources with equal keys require the same programs and files.
std::string requirement_key(const model::Resource& resource, int node) {
  std::string key = resource.agent.text();
  for (const auto& [name, value] : resource.parameters.on(node)) {
    if (value.starts_with('/') || name.contains("bin")) {
      key += formatted("\n{}={}", name, value);
    }
  }
  return key;
}

/// Each target costs device queries, so the number of remote nodes is limited.
std::vector<const model::NodeState*> checked_targets(const model::ClusterState& state) {
  std::vector<const model::NodeState*> targets = forecast::cluster_nodes(state);
  const std::size_t limit = targets.size() + kMaxCheckedRemotes;
  for (const model::NodeState& node : state.nodes) {
    if (targets.size() < limit && node.online &&
        model::node_kind(state, node) == model::NodeKind::remote) {
      targets.push_back(&node);
    }
  }
  return targets;
}

std::vector<DeviceUse> device_uses(const cib::Document& cib, const model::ClusterState& state,
                                   const std::string& node) {
  std::vector<DeviceUse> uses;
  for (const model::NodeState* target : checked_targets(state)) {
    for (const fencing::Device& device :
         fencing::config_of(cib, state, target->name, fencing::Places::all).devices) {
      const fencing::Device here = fencing::as_on_node(device, node);
      if (device.kind != fencing::DeviceKind::agent ||
          std::ranges::count(device.places, node) == 0 ||
          (fencing::query_of(here).empty() && !fencing::can_fence(here, target->name))) {
        continue;
      }
      auto use = std::ranges::find(uses, device.id, [](const auto& it) { return it.device.id; });
      use = use == uses.end() ? uses.insert(use, {here, {}}) : use;
      use->targets.push_back(target->name);
    }
  }
  return uses;
}

/// An agent's files may be on a file system that is mounted only with the resource.
bool has_unmounted_file_system(const model::ClusterState& state, const std::string& node) {
  const int index = state.find_node(node);
  return std::ranges::any_of(state.resources, [&](const model::Resource& resource) {
    return resource.agent.type == "Filesystem" &&
           std::ranges::count(resource.running_on, index) == 0;
  });
}

void check_agent(Findings& findings, const model::ClusterState& state, const std::string& node,
                 const AgentFact& fact) {
  if (!fact.is_installed) {
    findings.push_back(
        {Check::agents, Severity::error, node,
         formatted("{} may run on {}, but {} is not available there: {}", fact.resource, node,
                   fact.agent, fact.reason),
         formatted("Install it on {1}, or run: mainstay constraint location {0} avoids {1}",
                   fact.resource, node)});
  } else if (fact.exit_code == model::kOcfErrInstalled) {
    const bool may_be_shared = has_unmounted_file_system(state, node);
    findings.push_back(
        {Check::agents, may_be_shared ? Severity::warning : Severity::error, node,
         formatted("{} may run on {}, but its agent reports a missing program or file: {}",
                   fact.resource, node, fact.reason),
         formatted(
             "Install it on {}{}", node,
             may_be_shared ? ", unless it is on a file system that the cluster mounts" : "")});
  } else if (fact.exit_code == model::kOcfErrConfigured) {
    findings.push_back(
        {Check::agents, Severity::warning, node,
         formatted("the agent of {} rejects its parameters on {}: {}", fact.resource, node,
                   fact.reason),
         formatted("Correct them with: mainstay resource update {}", fact.resource)});
  }
}

void check_unit(Findings& findings, const model::ClusterState& state, const std::string& node,
                const UnitFact& fact) {
  if (fact.is_enabled) {
    findings.push_back({Check::units, Severity::warning, node,
                        formatted("{} is enabled on {}, so systemd starts it at boot, although the "
                                  "cluster manages it as {}",
                                  fact.unit, node, fact.resource),
                        formatted("On {}, run: systemctl disable {}", node, fact.unit)});
  }
  for (const std::string& trigger : fact.triggers) {
    const auto is_its_resource = [&trigger](const model::Resource& resource) {
      return resource.agent.type == trigger;
    };
    if (std::ranges::none_of(state.resources, is_its_resource)) {
      findings.push_back(
          {Check::units, Severity::warning, node,
           formatted("{} can start {} on {} without the cluster", trigger, fact.unit, node),
           formatted("On {}, run: systemctl disable --now {}", node, trigger)});
    }
  }
}

void check_device(Findings& findings, const model::ClusterState& state, const std::string& node,
                  const DeviceFact& fact) {
  const auto target = std::ranges::find(state.nodes, fact.target, &model::NodeState::name);
  if (!fact.failure.empty()) {
    findings.push_back(
        {Check::fencing, Severity::error, node,
         formatted("{} cannot query fence device {}{}: {}", node, fact.device,
                   fact.target.empty() ? "" : " for the status of " + fact.target, fact.failure),
         formatted("Check the agent, the network path from {} to the device, and the address and "
                   "credentials in: mainstay stonith config {}",
                   node, fact.device)});
  } else if (fact.is_off && target != state.nodes.end() && target->online) {
    findings.push_back(
        {Check::fencing, Severity::error, node,
         formatted(
             "fence device {0} reports to {2} that {1} is powered off, but {1} is online. The "
             "device controls another machine, so fencing would not stop {1}",
             fact.device, fact.target, node),
         formatted("Correct the address, plug or pcmk_host_map with: mainstay stonith update {}",
                   fact.device)});
  }
}

Findings check_fencing_setup(const forecast::Situation& cluster) {
  const model::ClusterOptions& options = cluster.state.options;
  if (options.lacks_fencing()) {
    return {{Check::fencing, Severity::error, "",
             "no fence device is configured, so no resource can start",
             "Create a device for each node with 'mainstay stonith create'"}};
  }
  if (!options.fencing_enabled && forecast::cluster_nodes(cluster.state).size() > 1) {
    return {{Check::fencing, Severity::warning, "",
             "fencing is disabled, so a resource can be active on two nodes (split brain)",
             "Create fence devices, then run: mainstay property set stonith-enabled=true"}};
  }
  Findings findings;
  const Strings unfenceable = forecast::unfenceable_nodes(cluster.cib, cluster.state);
  for (const std::string& fault : forecast::fencing_faults(cluster.cib, cluster.state)) {
    findings.push_back(
        std::ranges::count(unfenceable, fault) > 0
            ? Finding{Check::fencing, Severity::error, "", fault,
                      "Create or repair a fence device for that node; see: mainstay stonith status"}
            : finding_from(Check::fencing, Severity::warning, fault,
                           "Correct the configuration; see: mainstay stonith config"));
  }
  return findings;
}

/// Whether constraints confine the service to one node, which suggests that this is intended.
bool is_confined(const model::ClusterState& state, const std::string& service) {
  const auto found = std::ranges::find(state.resources, service, &model::Resource::base);
  int allowed = 0;
  for (int node = 0; found != state.resources.end() && node < std::ssize(state.nodes); ++node) {
    allowed +=
        forecast::may_run(state, static_cast<int>(found - state.resources.begin()), node) ? 1 : 0;
  }
  return allowed == 1;
}

Findings check_loss_of(const forecast::Situation& cluster, const std::string& node) {
  if (cluster.loses_quorum_without(node)) {
    return {{Check::failover, Severity::error, node,
             formatted("if {} is lost, the other nodes lose quorum", node),
             "Start the nodes that are offline, or add a node or a quorum device"}};
  }
  const auto result = forecast::settle_copy(cluster.cib, {.node_down = node}, cluster.now);
  const std::string details = formatted("mainstay plan --node-down {}", node);
  if (!result) {
    return {{Check::failover, Severity::error, node,
             formatted("cannot simulate the loss of {}: {}", node, result.error().context),
             "For details, run: " + details}};
  }
  if (result->lost.empty()) {
    return {};
  }
  const bool is_intended = std::ranges::all_of(
      result->lost, [&](const std::string& name) { return is_confined(cluster.state, name); });
  return {{Check::failover, is_intended ? Severity::warning : Severity::error, node,
           formatted("if {} is lost, these resources do not fail over: {}", node,
                     forecast::short_list(result->lost)),
           formatted("{}. For details, run: {}",
                     result->fencing_faults.empty()
                         ? "Provide another node that is online, has the capacity, and is not "
                           "excluded by constraints or failures"
                         : "Repair the fencing of that node",
                     details)}};
}

}  // namespace

Inspections inspections_for(const cib::Document& cib, const model::ClusterState& state,
                            const std::string& node) {
  Inspections wanted;
  const int index = state.find_node(node);
  std::vector<AgentFact> variants;
  std::set<std::string> keys;
  std::set<model::AgentName> agents;
  std::set<std::string> units;
  for (int at = 0; at < std::ssize(state.resources); ++at) {
    const model::Resource& resource = state.resource(at);
    // The agent of a bundle's primitive is in the image.
    if (model::is_bundled(state, resource) ? !resource.is_bundle_container
                                           : !forecast::is_service(state, resource)) {
      continue;
    }
    for (const std::string& unit : units_of(resource.agent)) {
      if (units.insert(unit).second) {
        wanted.units.push_back({unit, resource.base});
      }
    }
    const std::string key = requirement_key(resource, index);
    if (keys.contains(key) || (index >= 0 && !forecast::may_run(state, at, index))) {
      continue;
    }
    keys.insert(key);
    const bool is_first = agents.insert(resource.agent).second;
    (is_unit(resource.agent) ? wanted.unit_agents
     : is_first              ? wanted.agents
                             : variants)
        .push_back({resource.base, resource.agent.text()});
  }
  wanted.agents.insert(wanted.agents.end(), variants.begin(), variants.end());
  if (state.options.fencing_enabled) {
    wanted.devices = device_uses(cib, state, node);
  }
  return wanted;
}

Findings check_resources(const forecast::Situation& cluster, const std::string& node,
                         const ResourceFacts& facts) {
  Findings findings;
  if (!facts.has_configuration) {
    findings.push_back({Check::agents, Severity::warning, node,
                        formatted("{} has no cluster configuration yet, so its agents, units and "
                                  "fence devices were not checked",
                                  node),
                        formatted("Run 'mainstay cluster start {}', then check again", node)});
  }
  for (const AgentFact& fact : facts.agents) {
    check_agent(findings, cluster.state, node, fact);
  }
  for (const std::string& script : facts.untested_scripts) {
    findings.push_back({Check::agents, Severity::notice, node, formatted("on {}, {}", node, script),
                        "Upgrade mainstay. To run the script instead of the plugin, set the meta "
                        "attribute agent-implementation=shell"});
  }
  if (facts.agents_left_out > 0) {
    findings.push_back(
        {Check::agents, Severity::warning, node,
         formatted("{} resources were not validated on {} within the time limit",
                   facts.agents_left_out, node),
         "Validate them on that node with: mainstay resource action ID validate-all"});
  }
  for (const UnitFact& fact : facts.units) {
    check_unit(findings, cluster.state, node, fact);
  }
  for (const DeviceFact& fact : facts.devices) {
    check_device(findings, cluster.state, node, fact);
  }
  return findings;
}

Finding hazard_finding(const std::string& hazard) {
  return finding_from(Check::configuration, Severity::notice, hazard, "Correct the configuration");
}

Findings check_configuration(const forecast::Situation& cluster) {
  Findings findings = check_fencing_setup(cluster);
  if (cib_edit::property(cluster.cib, "self-healing").empty()) {
    findings.push_back({Check::configuration, Severity::notice, "",
                        "self-healing is not set, so a resource that fails to start stays stopped "
                        "until an administrator cleans it up",
                        "Run: mainstay property set self-healing=true"});
  }
  for (const std::string& line : report::verify_cib(cluster.cib, "cib", cluster.now).lines) {
    const std::size_t text = line.find(": ");
    const bool is_error = line.contains("\terror: ");
    // check_fencing_setup() has reported the lines about fencing.
    if (line.starts_with("(hazard)")) {
      findings.push_back(hazard_finding(line.substr(text + 2)));
    } else if (!line.starts_with("(fencing)") &&
               !(is_error && line.starts_with("(unpack_resources)"))) {
      const Severity otherwise = line.contains("\tnotice: ") ? Severity::notice : Severity::warning;
      findings.push_back({Check::configuration, is_error ? Severity::error : otherwise, "",
                          line.substr(text + 2),
                          "Correct the configuration, then run: mainstay verify"});
    }
  }
  if (const auto drill = drill_record(cluster.cib)) {
    findings.push_back({Check::configuration, Severity::warning, drill->node,
                        formatted("a drill on {} is running or was interrupted", drill->node),
                        "If no drill is running, run: mainstay drill restore"});
  }
  if (!reboot_records(cluster.cib, cluster.local_node).empty()) {
    findings.push_back({Check::configuration, Severity::warning, "",
                        "a rolling reboot is running or was interrupted",
                        "To see its progress, run: mainstay cluster rolling-reboot --status"});
  }
  return findings;
}

Findings check_failover(const forecast::Situation& cluster) {
  Findings findings;
  if (const Strings down = forecast::services_down(forecast::providers_of(cluster.state));
      !down.empty()) {
    findings.push_back({Check::failover, Severity::warning, "",
                        "these resources are not running, so their failover was not checked: " +
                            forecast::short_list(down),
                        "For the cause, run: mainstay status"});
  }
  for (const model::NodeState* node : forecast::cluster_nodes(cluster.state)) {
    if (!node->online) {
      findings.push_back({Check::failover, Severity::warning, node->name,
                          formatted("{} is offline, so it cannot take over resources", node->name),
                          formatted("Run: mainstay cluster start {}", node->name)});
    } else {
      std::ranges::copy(check_loss_of(cluster, node->name), std::back_inserter(findings));
    }
  }
  return findings;
}

Findings check_remote_nodes(const model::ClusterState& state) {
  Findings findings;
  std::size_t remotes = 0;
  for (const model::NodeState& node : state.nodes) {
    const model::NodeKind kind = model::node_kind(state, node);
    remotes += kind == model::NodeKind::remote && node.online ? 1 : 0;
    if (kind != model::NodeKind::cluster && kind != model::NodeKind::bundle && !node.online &&
        model::is_wanted_online(state, node)) {
      findings.push_back(
          {Check::access, Severity::error, node.name,
           formatted("the cluster is not connected to {} node {}", model::node_kind_text(kind),
                     node.name),
           formatted(
               "Check that the host is running and accepts the connection's TCP port (3121). To "
               "install its key and start its daemon, run: mainstay cluster authkey remote {}",
               node.name)});
    }
  }
  if (remotes > kMaxCheckedRemotes && state.options.fencing_enabled) {
    findings.push_back({Check::fencing, Severity::warning, "",
                        formatted("fence devices were queried for only {} of {} remote nodes",
                                  kMaxCheckedRemotes, remotes),
                        "Check the monitors of the other devices with: mainstay stonith status"});
  }
  return findings;
}

}  // namespace mainstay::operations

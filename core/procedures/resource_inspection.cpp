// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/resource_inspection.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <sstream>

#include <pugixml.hpp>

#include "core/agent/fence_meta.h"
#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/cib_index.h"
#include "core/client/cib_file.h"
#include "core/client/node_hazards.h"
#include "core/hosts/backup.h"
#include "core/hosts/cluster_hosts.h"
#include "core/model/operation_codes.h"
#include "core/operations/cluster_checks.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using operations::AgentFact;
using operations::DeviceFact;
using operations::Inspections;
using operations::ResourceFacts;

constexpr Duration kAgentsTimeLimit = std::chrono::seconds(30);
constexpr Duration kDeviceQueryTimeout = std::chrono::seconds(20);
constexpr Duration kDevicesTimeLimit = std::chrono::seconds(90);
constexpr std::size_t kDevicesAtOnce = 8;

std::string own_node_name(const Snapshot& at) {
  const Strings nodes = cib_edit::node_names(at.cib);
  const auto own = at.cluster ? nodes.end() : std::ranges::find_if(nodes, is_this_host);
  return own == nodes.end() ? cib_edit::local_node(at) : *own;
}

Inspections own_inspections(const Snapshot& at) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), local_now());
  return state ? operations::inspections_for(at.cib, *state, own_node_name(at)) : Inspections{};
}

AgentFact inspect_agent(const Invocation& invocation, const cib::Document& cib, AgentFact fact) {
  const auto name = model::AgentName::parse(fact.agent);
  const auto info = name ? invocation.agents().metadata(*name) : name.error();
  if (!info) {
    fact.is_installed = false;
    fact.reason = info.error().context;
  } else if (name->standard == "ocf") {
    const auto answer = act_here(invocation, cib, fact.resource, "validate-all");
    if (answer && !answer->timed_out && answer->fault.empty()) {
      fact.exit_code = answer->exit_code;
      fact.reason = answer->reason.empty() ? model::exit_code_text(fact.exit_code) : answer->reason;
    }
  }
  return fact;
}

Strings agent_names(const Inspections& wanted) {
  Strings names;
  std::ranges::transform(wanted.agents, std::back_inserter(names), &AgentFact::agent);
  for (const operations::DeviceUse& use : wanted.devices) {
    names.push_back(use.device.agent.text());
  }
  return names;
}

/// systemctl prints the units in the order of its arguments, with an empty line between two.
/// A unit about which it prints nothing has no properties.
std::map<std::string, Options> unit_properties(const Strings& units) {
  Strings command = {"systemctl", "show",
                     "--property=LoadState,ActiveState,UnitFileState,TriggeredBy,DropInPaths",
                     "--"};
  command.insert(command.end(), units.begin(), units.end());
  std::map<std::string, Options> properties;
  const auto shown =
      units.empty()
          ? Result<ProcessResult>(ProcessResult{})
          : run_process(
                {.arguments = command, .search_path = true, .timeout = kDeviceQueryTimeout});
  std::istringstream lines(shown ? shown->output : "");
  std::size_t index = 0;
  for (std::string line; index < units.size() && std::getline(lines, line);) {
    if (const auto pair = split_option(line)) {
      properties[units[index]].insert(*pair);
    } else {
      ++index;
    }
  }
  return properties;
}

Strings live_triggers(const std::string& names) {
  std::istringstream words(names);
  Strings live;
  for (auto& [unit, properties] :
       unit_properties({std::istream_iterator<std::string>(words), {}})) {
    if (properties["UnitFileState"] == "enabled" || properties["ActiveState"] == "active") {
      live.push_back(unit);
    }
  }
  return live;
}

void inspect_units(ResourceFacts& facts, const Inspections& wanted) {
  Strings names;
  std::ranges::transform(wanted.units, std::back_inserter(names), &operations::UnitFact::unit);
  auto properties = unit_properties(names);
  for (operations::UnitFact unit : wanted.units) {
    if (!properties[unit.unit]["DropInPaths"].contains("mainstay-guard.conf")) {
      unit.is_enabled = properties[unit.unit]["UnitFileState"] == "enabled";
      unit.triggers = live_triggers(properties[unit.unit]["TriggeredBy"]);
    }
    facts.units.push_back(std::move(unit));
  }
  for (AgentFact fact : wanted.unit_agents) {
    const std::string state = properties[fact.agent.substr(fact.agent.find(':') + 1)]["LoadState"];
    fact.is_installed = state == "loaded";
    fact.reason = state.empty() ? "systemd does not respond" : "the unit's load state is " + state;
    facts.agents.push_back(std::move(fact));
  }
}

/// Empty if the action succeeds.
std::string device_failure(const fencing::Device& device, const char* action,
                           const std::string& target, const Options& meta = {}) {
  const auto answer = query_device_here(device, action, target, kDeviceQueryTimeout, meta);
  return !answer                              ? answer.error().context
         : answer->timed_out                  ? "the agent timed out"
         : !answer->fault.empty()             ? answer->fault
         : answer->exit_code == model::kOcfOk ? ""
         : answer->reason.empty()             ? model::exit_code_text(answer->exit_code)
                                              : answer->reason;
}

std::vector<DeviceFact> query_device(const Invocation& invocation,
                                     const operations::DeviceUse& use) {
  const fencing::Device& device = use.device;
  const auto info = invocation.agents().metadata(device.agent);
  std::vector<DeviceFact> facts = {
      {device.id, "", info ? device_failure(device, "monitor", "") : info.error().context}};
  // The status of a fabric device is the target's access to storage, and not its power.
  if (!facts[0].failure.empty() || device.unfences ||
      std::ranges::count(info->actions, "status", &agent::ActionInfo::name) == 0) {
    return facts;
  }
  const std::string query = fencing::query_of(device);
  for (const std::string& target : use.targets) {
    if (query.empty() || device_failure(device, query.c_str(), target).empty()) {
      DeviceFact fact{device.id, target, device_failure(device, "status", target)};
      fact.is_off =
          fact.failure.empty() &&
          device_failure(device, "status", target, {{agent::kExpectsOffMeta, "true"}}).empty();
      facts.push_back(std::move(fact));
    }
  }
  return facts;
}

/// An unreachable device costs its whole timeout, so several are queried concurrently.
void inspect_devices(ResourceFacts& facts, const Invocation& invocation,
                     std::span<const operations::DeviceUse> uses, Duration limit) {
  std::vector<Process> processes;
  Strings ids;
  for (const operations::DeviceUse& use : uses) {
    auto process = Process::start({.arguments = {own_program(), "--socket", invocation.socket,
                                                 "host", "inspect", "device", use.device.id},
                                   .own_group = true,
                                   .timeout = limit});
    if (process) {
      processes.push_back(std::move(*process));
      ids.push_back(use.device.id);
    } else {
      facts.devices.push_back({use.device.id, "", process.error().context});
    }
  }
  const std::vector<ProcessResult> results = Process::wait_all(processes);
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (const auto own = operations::from_wire<ResourceFacts>(results[i].output)) {
      std::ranges::copy(own->devices, std::back_inserter(facts.devices));
    } else {
      facts.devices.push_back(
          {ids[i], "", results[i].timed_out ? "the query timed out" : results[i].ending()});
    }
  }
}

}  // namespace

Result<Snapshot> running_or_stored_cib(const Invocation& invocation) {
  auto running = invocation.cib().load_now();
  if (running || invocation.cib().is_file()) {
    return running;
  }
  auto stored = read_cib_file(RebootState::kCib);
  return stored ? Snapshot{std::move(*stored), std::nullopt, host_name(), local_now()}
                : std::move(running);
}

ResourceFacts inspect_resources(const Invocation& invocation) {
  const auto at = running_or_stored_cib(invocation);
  if (!at) {
    return {};
  }
  const Inspections wanted = own_inspections(*at);
  ResourceFacts facts{.has_configuration = true};
  inspect_units(facts, wanted);
  facts.hazards = node_hazards(at->cib);
  facts.untested_scripts = invocation.agents().untested_scripts(agent_names(wanted));
  const auto begin = std::chrono::steady_clock::now();
  const auto elapsed = [begin] {
    return std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - begin);
  };
  for (const AgentFact& fact : wanted.agents) {
    if (elapsed() < kAgentsTimeLimit) {
      facts.agents.push_back(inspect_agent(invocation, at->cib, fact));
    } else {
      ++facts.agents_left_out;
    }
  }
  const Duration end = elapsed() + kDevicesTimeLimit;
  for (std::span rest(wanted.devices); !rest.empty();) {
    const std::size_t count = std::min(rest.size(), kDevicesAtOnce);
    inspect_devices(facts, invocation, rest.first(count), std::max(end - elapsed(), Duration{1}));
    rest = rest.subspan(count);
  }
  return facts;
}

ResourceFacts inspect_device(const Invocation& invocation, const std::string& id) {
  const auto at = running_or_stored_cib(invocation);
  ResourceFacts facts{.has_configuration = at.has_value()};
  const Inspections wanted = at ? own_inspections(*at) : Inspections{};
  for (const operations::DeviceUse& use : wanted.devices) {
    if (use.device.id == id) {
      facts.devices = query_device(invocation, use);
    }
  }
  return facts;
}

}  // namespace mainstay::cli

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/fence_agent.h"

#include <string>

#include "core/fencing/device.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

bool cycles_power(const model::ActionRequest& request) {
  const auto method = request.parameters.find("method");
  return method != request.parameters.end() && method->second == "cycle";
}

void switch_device(World& world, Node& target, const model::ActionRequest& request,
                   bool has_quorum) {
  const std::string& device = request.meta.at(agent::kDeviceMeta);
  // SCSI reservations have no reboot; the fence host runs "off" instead.
  const bool is_fabric = request.agent.type == "fence_scsi";
  world.trace("{} switches {}: {}", device, target.name, request.action);
  if (request.action != "on") {
    world.oracle.on_fenced(target);
    target.switched_off.insert(device);
    target.update_power();
  }
  const bool stays_off =
      is_fabric || (request.meta.contains(agent::kDefersPowerOnMeta) && !cycles_power(request));
  if (request.action == "on" || (request.action == "reboot" && !stays_off)) {
    target.switched_off.erase(device);
    target.update_power();
    world.oracle.check_exclusive(target);
  }
  if (!target.cut_off_since_boot) {
    target.cut_off_at = has_quorum ? world.loop.now() : TimePoint::min();
  }
  target.cut_off_since_boot = is_fabric && !target.switched_off.empty() &&
                              (request.action != "on" || target.cut_off_since_boot);
}

AgentRun query_power(World& world, const Node& node, const model::ActionRequest& request) {
  const std::string& device = request.meta.at(agent::kDeviceMeta);
  const Node& target = world.node(node_id(request.meta.at(agent::kTargetMeta)));
  const bool is_off = target.switched_off.contains(device) || target.suffers(Fault::power_loss) ||
                      target.suffers(Fault::fence_miswired, device);
  const bool answers = !node.suffers(Fault::device_error, device) &&
                       !node.suffers(Fault::device_hang, device) &&
                       !target.suffers(Fault::fence_error, device);
  AgentRun run{is_off && answers ? model::kOcfOk : model::kOcfErrGeneric,
               world.random.milliseconds(20, 200)};
  run.outcome.exit_reason = answers && !is_off ? agent::kIsPoweredOn : "";
  return run;
}

AgentRun run_switch(World& world, Node& node, const model::ActionRequest& request, Duration took) {
  const std::string& device = request.meta.at(agent::kDeviceMeta);
  Node& target = world.node(node_id(request.meta.at(agent::kTargetMeta)));
  took = Duration{target.value_of(Fault::fence_slow, device).value_or(took.count())};
  const auto execute = [&world, &target, request, has_quorum = world.corosync.is_quorate(node.id)] {
    switch_device(world, target, request, has_quorum);
  };
  const std::optional<int> late = target.value_of(Fault::fence_late, device);
  if (late) {
    world.loop.after(Duration{*late}, execute);
  }
  // A reservation changes atomically, and only a registered node can remove another's key.
  const bool is_fabric = request.agent.type == "fence_scsi";
  if (late || target.suffers(Fault::fence_error, device) ||
      (is_fabric && request.action != "on" && node.switched_off.contains(device))) {
    return {model::kOcfErrGeneric, took};
  }
  if (target.suffers(Fault::fence_lie, device) || target.suffers(Fault::fence_miswired, device)) {
    world.trace("{} does not switch {}", device, target.name);
  } else if (is_fabric) {
    execute();
  } else {
    world.loop.after(took / 2, execute);  // The switch acts even if the sender dies meanwhile.
  }
  world.announce("fence", node.id);
  return target.suffers(Fault::fence_unanswered, device)
             ? AgentRun::failed(model::OperationStatus::timed_out, model::kOcfErrGeneric,
                                request.timeout)
             : AgentRun(model::kOcfOk, took);
}

}  // namespace

AgentRun run_fence_agent(World& world, Node& node, const model::ActionRequest& request) {
  const std::string& action = request.action;
  const bool has_target = request.meta.contains(agent::kDeviceMeta);
  const std::string& device = has_target ? request.meta.at(agent::kDeviceMeta) : request.resource;
  if (has_target) {
    world.counters.add(
        formatted("{}:{}:{}:{}", action, request.meta.at(agent::kTargetMeta), device, node.name));
    for (const auto& [name, value] : request.meta) {
      world.counters.add(formatted("fence-meta:{}:{}={}", action, name, value));
    }
  }
  if (action == "status") {
    return query_power(world, node, request);
  }
  const bool switches = action == "on" || action == "off" || action == "reboot";
  if (switches && request.meta.contains(agent::kMustRestartMeta) && !cycles_power(request)) {
    return {model::kOcfErrUnimplemented, Duration{1}};
  }
  const Duration took = world.random.milliseconds(20, switches ? 2'000 : 100);
  if (node.suffers(Fault::device_hang, device)) {
    return AgentRun::failed(model::OperationStatus::timed_out, model::kOcfErrGeneric,
                            request.timeout);
  }
  if (node.suffers(Fault::device_error, device) ||
      (switches && request.agent.type == "fence_watchdog")) {
    return {model::kOcfErrGeneric, took};
  }
  return switches ? run_switch(world, node, request, took) : AgentRun(model::kOcfOk, took);
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/fence_agent.h"

#include <string>

#include "core/fencing/device.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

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
  const bool stays_off = is_fabric || request.meta.contains(agent::kDefersPowerOnMeta);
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

/// Only the query during a delay uses "status".
AgentRun query_power(World& world, const Node& node, const model::ActionRequest& request) {
  const std::string& device = request.meta.at(agent::kDeviceMeta);
  const Node& target = world.node(node_id(request.meta.at(agent::kTargetMeta)));
  const bool is_off = target.switched_off.contains(device) || target.suffers(Fault::power_loss);
  const bool answers =
      !node.suffers(Fault::device_error, device) && !node.suffers(Fault::device_hang, device);
  return {is_off && answers ? model::kOcfOk : model::kOcfErrGeneric,
          world.random.milliseconds(20, 200)};
}

}  // namespace

AgentRun run_fence_agent(World& world, Node& node, const model::ActionRequest& request,
                         bool is_started) {
  const std::string& action = request.action;
  if (action == "stop" || (action == "monitor" && request.interval == Duration{0})) {
    return {action == "stop" || is_started ? model::kOcfOk : model::kOcfNotRunning, Duration{0}};
  }
  if (action == "status") {
    return query_power(world, node, request);
  }
  const bool switches = action == "on" || action == "off" || action == "reboot";
  const bool has_target = request.meta.contains(agent::kDeviceMeta);
  const std::string& device = has_target ? request.meta.at(agent::kDeviceMeta) : request.resource;
  const Duration took = world.random.milliseconds(20, switches ? 2'000 : 100);
  if (node.suffers(Fault::device_hang, device)) {
    return AgentRun::failed(model::OperationStatus::timed_out, model::kOcfErrGeneric,
                            request.timeout);
  }
  if (node.suffers(Fault::device_error, device) ||
      (switches && request.agent.type == "fence_watchdog")) {
    return {model::kOcfErrGeneric, took};
  }
  if (!switches) {
    return {model::kOcfOk, took};
  }
  Node& target = world.node(node_id(request.meta.at(agent::kTargetMeta)));
  const bool has_quorum = world.corosync.is_quorate(node.id);
  if (request.agent.type == "fence_scsi") {
    // A reservation changes atomically, and only a registered node can remove another's key.
    if (action != "on" && node.switched_off.contains(device)) {
      return {model::kOcfErrGeneric, took};
    }
    switch_device(world, target, request, has_quorum);
  } else {
    // A power switch executes the command even if its sender dies meanwhile.
    world.loop.after(took / 2, [&world, &target, request, has_quorum] {
      switch_device(world, target, request, has_quorum);
    });
  }
  world.announce("fence", node.id);
  return {model::kOcfOk, took};
}

}  // namespace mainstay::generated

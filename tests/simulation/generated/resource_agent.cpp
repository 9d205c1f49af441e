// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/resource_agent.h"

#include <optional>
#include <string>

#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

/// The ping agent and the promotable one maintain a transient attribute while they run.
void publish_attribute(World& world, Node& node, const std::string& resource) {
  const bool runs = node.services.contains(resource);
  model::AttributeUpdate update;
  if (resource == kPing) {
    update = {.name = "pingd",
              .value = runs ? std::optional("1000") : std::nullopt,
              .dampening = Duration{runs ? world.scenario.number("dampen", 0) : 0}};
  } else if (resource == kPromotable) {
    const bool promoted = runs && node.services.at(resource).promoted;
    update = {.name = "master-" + resource,
              .value = runs ? std::optional(promoted ? "100" : "10") : std::nullopt};
  } else {
    return;
  }
  Daemon& daemon = *node.daemon;
  daemon.after(Duration{0}, [&daemon, update] { daemon.handle(controller::AttributeSet{update}); });
}

int monitor_code(World& world, const Node& node, const std::string& resource) {
  const auto service = node.services.find(resource);
  if (service == node.services.end() || world.loop.now() < service->second.ready) {
    return model::kOcfNotRunning;
  }
  return service->second.promoted ? model::kOcfRunningPromoted : model::kOcfOk;
}

/// Changes the world at the beginning of an action, whatever its result will be.
void begin_action(World& world, Node& node, const model::ActionRequest& request, Duration took) {
  const std::string& resource = request.resource;
  if (request.action == "start") {
    node.services.try_emplace(resource, Service{.ready = world.loop.now() + took});
  } else if (request.action == "promote" && node.services.contains(resource)) {
    node.services.at(resource).promoted = true;
  }
  world.update_guests();
  world.oracle.check_exclusive(node);
}

/// A live migration hands the service over in one step, when the source completes its part.
void migrate(World& world, Node& source, const model::ActionRequest& request) {
  Node& target = world.node(node_id(request.meta.at("migrate_target")));
  if (target.is_up() && source.services.erase(request.resource) > 0) {
    target.services.try_emplace(request.resource, Service{.ready = world.loop.now()});
    world.oracle.check_exclusive(target);
  }
}

void complete_action(World& world, Node& node, const model::ActionRequest& request) {
  const std::string& resource = request.resource;
  if (request.action == "stop") {
    node.services.erase(resource);
  } else if (request.action == "demote" && node.services.contains(resource)) {
    node.services.at(resource).promoted = false;
  } else if (request.action == "migrate_to") {
    migrate(world, node, request);
  }
  world.update_guests();
  publish_attribute(world, node, resource);
}

AgentRun run_working_agent(World& world, Node& node, const model::ActionRequest& request,
                           Duration took) {
  const std::string& action = request.action;
  if (action == "monitor") {
    AgentRun run(monitor_code(world, node, request.resource), took);
    if (request.interval > Duration{0}) {
      run.on_completion = [&world, &node, resource = request.resource] {
        publish_attribute(world, node, resource);
      };
    }
    return run;
  }
  if (action != "stop" && action != "notify" && !node.services.contains(request.resource)) {
    return {model::kOcfNotRunning, took};
  }
  return {model::kOcfOk, took, [&world, &node, request] { complete_action(world, node, request); }};
}

AgentRun run_agent(World& world, Node& node, const model::ActionRequest& request, bool changes) {
  const std::string& resource = request.resource;
  if (node.suffers(Fault::agent_missing, resource)) {
    return AgentRun::failed(model::OperationStatus::not_installed, model::kOcfErrInstalled,
                            Duration{1});
  }
  const Duration took =
      world.random.milliseconds(5, changes ? world.scenario.number("action-time", 80) : 80);
  if (changes) {
    begin_action(world, node, request, took);
  }
  if (node.suffers(Fault::agent_hang, resource)) {
    return AgentRun::failed(model::OperationStatus::timed_out, model::kOcfErrGeneric,
                            request.timeout);
  }
  return node.suffers(Fault::agent_error, resource) ? AgentRun(model::kOcfErrGeneric, took)
                                                    : run_working_agent(world, node, request, took);
}

}  // namespace

AgentRun run_resource_agent(World& world, Node& node, const model::ActionRequest& request) {
  const bool changes = request.action != "monitor" && request.action != "notify";
  AgentRun run = run_agent(world, node, request, changes);
  const bool fences =
      request.action == "stop" ||
      (request.interval > Duration{0} && request.resource == "A" && world.scenario.has("on-fail"));
  node.deserves_fencing =
      node.deserves_fencing || (fences && run.outcome.exit_code != model::kOcfOk);
  world.oracle.on_action(node, request, run.outcome);
  world.announce(request.action, node.id);
  return run;
}

}  // namespace mainstay::generated

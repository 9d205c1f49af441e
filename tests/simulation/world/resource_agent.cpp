// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/resource_agent.h"

#include <algorithm>
#include <optional>
#include <string>

#include "core/model/setback.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/agent_host.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// The ping agent and the promotable one maintain a transient attribute. No score means "stopped".
void publish_score(World& world, Node& node, AgentContext& context, const std::string& instance,
                   const std::optional<std::string>& score) {
  if (primitive_of(instance) == kPing) {
    context.set_attribute({.name = "pingd",
                           .value = score ? std::optional("1000") : std::nullopt,
                           .dampening = Duration{score ? world.scenario.number("dampen", 0) : 0}});
  } else if (primitive_of(instance) == kPromotable &&
             !(score && node.suffers(Fault::agent_scoreless))) {
    node.has_promotion_score = score.has_value();
    context.set_attribute({.name = "master-" + instance, .value = score});
  }
}

void publish_state(World& world, Node& node, AgentContext& context, const std::string& instance) {
  const auto service = node.services.find(instance);
  std::optional<std::string> score;
  if (service != node.services.end()) {
    score = std::to_string(node.value_of(Fault::agent_score, primitive_of(instance))
                               .value_or(service->second.promoted ? 1000 : 10));
  }
  publish_score(world, node, context, instance, score);
}

/// Like the pgsql agent, this one rules its node out as a demotion begins.
void publish_early(World& world, Node& node, AgentContext& context,
                   const model::ActionRequest& request, Duration took) {
  static const Options scores = {{"start", "10"}, {"promote", "1000"}, {"demote", "-INFINITY"}};
  const auto score = scores.find(request.action);
  if (score != scores.end() || request.action == "stop") {
    const auto value = score == scores.end() ? std::nullopt : std::optional(score->second);
    context.during_action(took / world.random.between(2, 20),
                          [&world, &node, &context, instance = request.resource, value] {
                            publish_score(world, node, context, instance, value);
                          });
  }
}

/// With "silent-monitors", only the actions that change the role set the promotion score.
void refresh_attribute(World& world, Node& node, AgentContext& context,
                       const std::string& instance) {
  if (!world.scenario.has("silent-monitors") || primitive_of(instance) != kPromotable) {
    publish_state(world, node, context, instance);
  }
}

int monitor_code(World& world, const Node& node, const std::string& resource) {
  const auto service = node.services.find(resource);
  if (service == node.services.end() || world.loop.now() < service->second.ready) {
    return model::kOcfNotRunning;
  }
  return service->second.promoted ? model::kOcfRunningPromoted : model::kOcfOk;
}

/// Like a real replica, this one is also unfit without a primary.
Args details_of(World& world, const Node& node) {
  const auto has_primary = [](const Node* each) {
    const auto service = each->services.find(kPromotable);
    return service != each->services.end() && service->second.promoted;
  };
  if (has_primary(&node)) {
    return {"summary=primary",
            formatted("survives_crash={}", world.scenario.setting("fitness") != "volatile")};
  }
  const bool is_fit =
      !node.suffers(Fault::replication_broken) && std::ranges::any_of(world.machines, has_primary);
  return {formatted("fit_for_promotion={}", is_fit)};
}

void end_service(World& world, Node& node, const std::string& resource) {
  if (node.services.erase(resource) > 0) {
    for (AgentHost* host : node.agent_hosts) {
      host->on_service_changed(resource);
    }
  }
  world.update_guests();
}

/// Changes the world at the beginning of an action, whatever its result will be.
void begin_action(World& world, Node& node, const model::ActionRequest& request, Duration took) {
  const std::string& resource = request.resource;
  if (request.action == "start") {
    node.services.try_emplace(resource, Service{.ready = world.loop.now() + took});
  } else if (request.action == "promote" && node.services.contains(resource)) {
    node.services.at(resource).promoted = true;
  } else if (request.action == "stop" && resource == "C" &&
             node.suffers(Fault::service_bound, "B")) {
    end_service(world, node, "B");
  }
  world.update_guests();
  world.oracle.check_exclusive(node);
}

/// A live migration hands the service over in one step, when the source completes its part. That
/// requires a last write to the storage.
void migrate(World& world, Node& source, const model::ActionRequest& request) {
  Node& target = world.node(node_id(request.meta.at("migrate_target")));
  if (target.is_up() && source.reaches_data() && source.services.erase(request.resource) > 0) {
    target.services.try_emplace(request.resource, Service{.ready = world.loop.now()});
    world.oracle.check_exclusive(target);
  }
}

void complete_action(World& world, Node& node, AgentContext& context,
                     const model::ActionRequest& request) {
  const std::string& resource = request.resource;
  if (request.action == "start" && node.suffers(Fault::service_fragile, primitive_of(resource))) {
    world.loop.after(Duration{300},
                     [&world, &node, resource] { end_service(world, node, resource); });
  } else if (request.action == "stop") {
    node.services.erase(resource);
  } else if (request.action == "demote" && node.services.contains(resource)) {
    node.services.at(resource).promoted = false;
  } else if (request.action == "migrate_to") {
    migrate(world, node, request);
  }
  world.update_guests();
  if (request.action == "start" && world.scenario.has("silent-starts")) {
    return;
  }
  (request.action == "notify" ? refresh_attribute : publish_state)(world, node, context, resource);
}

AgentRun run_working_agent(World& world, Node& node, AgentContext& context,
                           const model::ActionRequest& request, Duration took) {
  const std::string& action = request.action;
  if (action == "monitor") {
    AgentRun run(monitor_code(world, node, request.resource), took);
    if (world.scenario.has("fitness") && request.resource == kPromotable &&
        request.interval > Duration{0}) {
      run.details = details_of(world, node);
    }
    if (request.interval > Duration{0}) {
      run.on_completion = [&world, &node, &context, resource = request.resource] {
        refresh_attribute(world, node, context, resource);
      };
    }
    return run;
  }
  if (action != "stop" && action != "notify" && !node.services.contains(request.resource)) {
    return {model::kOcfNotRunning, took};
  }
  if (action == "migrate_to" && !node.reaches_data()) {
    return {model::kOcfErrGeneric, took};
  }
  if (world.scenario.has("early-attributes")) {
    publish_early(world, node, context, request, took);
  }
  return {model::kOcfOk, took,
          [&world, &node, &context, request] { complete_action(world, node, context, request); }};
}

/// The name of the action in a step.
std::string trigger_of(const model::ActionRequest& request) {
  if (request.action == "monitor" && request.interval == Duration{0}) {
    return "probe";
  }
  return request.action == "reload-agent" ? "reload" : request.action;
}

AgentRun run_agent(World& world, Node& node, AgentContext& context,
                   const model::ActionRequest& request) {
  const std::string& resource = request.resource;
  const bool changes = request.action != "monitor" && request.action != "notify";
  Duration took = world.random.milliseconds(
      5, world.scenario.number(changes ? "action-time" : "check-time", 80));
  const Fault slowness = request.action == "monitor" ? Fault::monitor_slow : Fault::agent_slow;
  took = Duration{node.value_of(slowness, primitive_of(resource)).value_or(took.count())};
  if (request.action == "start" && node.suffers(Fault::storage_missing, primitive_of(resource))) {
    AgentRun run(model::kOcfErrInstalled, took);
    run.outcome.failure_kind = model::FailureKind::outage;
    return run;
  }
  if (changes) {
    begin_action(world, node, request, took);
  }
  if (node.suffers(Fault::agent_hang, primitive_of(resource))) {
    return AgentRun::failed(model::OperationStatus::timed_out, model::kOcfErrGeneric,
                            request.timeout);
  }
  if (const std::optional<int> code =
          node.value_of(Fault::agent_exit, trigger_of(request) + ":" + primitive_of(resource))) {
    return {*code, took};
  }
  return node.suffers(Fault::agent_error, primitive_of(resource))
             ? AgentRun(model::kOcfErrGeneric, took)
             : run_working_agent(world, node, context, request, took);
}

AgentRun check_node(World& world, const Node& node, const std::string& primitive) {
  world.counters.add(formatted("check:{}:{}", primitive, node.name));
  const bool lacks =
      node.suffers(Fault::link_down, primitive) || node.suffers(Fault::storage_missing, primitive);
  return {lacks ? model::kOcfErrInstalled : model::kOcfOk, world.random.milliseconds(1, 10)};
}

}  // namespace

AgentRun run_resource_agent(World& world, Node& node, AgentContext& context,
                            const model::ActionRequest& request) {
  if (request.action == model::kNodeCheckTask) {
    return check_node(world, node, primitive_of(request.resource));
  }
  world.oracle.before_action(node, request);
  AgentRun run = run_agent(world, node, context, request);
  if (world.scenario.has("reloadable")) {
    run.outcome.kinds = std::make_shared<model::ParameterKinds>(model::ParameterKinds{" size "});
  }
  const bool fences =
      request.action == "stop" ||
      (request.interval > Duration{0} && request.resource == "A" && world.scenario.has("on-fail"));
  node.deserves_fencing =
      node.deserves_fencing || (fences && run.outcome.exit_code != model::kOcfOk);
  world.oracle.on_action(node, request, run.outcome);
  // The oracle has seen a success, which the cluster must also make of this result.
  if ((request.action == "start" || request.action == "monitor") &&
      run.outcome.exit_code == model::kOcfOk &&
      node.suffers(Fault::link_down, primitive_of(request.resource))) {
    run.outcome.exit_code = model::kOcfErrGeneric;
    run.outcome.failure_kind = model::FailureKind::impaired;
  }
  const std::string name =
      request.action == "notify"
          ? formatted("{}-{}", request.meta.at("notify_type"), request.meta.at("notify_operation"))
          : trigger_of(request);
  world.counters.add(formatted("{}:{}:{}", name, primitive_of(request.resource), node.name));
  world.announce(trigger_of(request), node.id, primitive_of(request.resource));
  return run;
}

}  // namespace mainstay::simulation

// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/agent_host.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/world/fence_agent.h"
#include "tests/simulation/world/resource_agent.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

model::ActionRequest request_of(const executor::RunFrame& frame) {
  model::ActionRequest request;
  request.resource = frame.resource;
  request.agent = {frame.standard, frame.provider, frame.type};
  request.action = frame.action;
  request.parameters = {frame.parameters.begin(), frame.parameters.end()};
  for (const auto& [name, value] : frame.meta) {
    request.meta[name] = value;
  }
  request.timeout = frame.timeout;
  request.interval = frame.interval;
  return request;
}

executor::Ending ending_of(const model::ActionOutcome& outcome) {
  if (outcome.status == model::OperationStatus::timed_out) {
    return executor::Ending::timed_out;
  }
  return outcome.failure_kind == model::FailureKind::outage     ? executor::Ending::outage
         : outcome.failure_kind == model::FailureKind::impaired ? executor::Ending::impaired
                                                                : executor::Ending::done;
}

}  // namespace

std::string agent_catalog(const World& world) {
  const std::string kind = world.scenario.setting("agents");
  const std::string plugin = formatted(
      R"({{"file": "{}", "class": "ocf", "provider": "test", "type": "*", "partial": {},
          "parameters": [{{"name": "size"}}, {{"name": "color"}}]}})",
      kind, kind == "partial");
  return formatted(R"({{"agents": [{}], "bad": []}})", kind.empty() ? "" : plugin);
}

AgentHost::AgentHost(Place place, Listener listener, std::string plugin)
    : Helper(place, std::move(listener)), plugin_(std::move(plugin)) {
  node().agent_hosts.push_back(this);
  after(world().random.milliseconds(1, 10), [this] { send_frame(executor::ReadyFrame{}); });
}

AgentHost::~AgentHost() {
  on_death();
}

void AgentHost::on_death() {
  std::erase(node().agent_hosts, this);
  for (const auto& [id, action] : std::exchange(running_, {})) {
    world().actions.on_killed(node().id, action.resource);
  }
}

void AgentHost::send_frame(const executor::Frame& frame) {
  write(*executor::encode(frame));
}

void AgentHost::set_attribute(const model::AttributeUpdate& update) {
  send_frame(executor::AttributeFrame{update});
}

void AgentHost::on_service_changed(const std::string& resource) {
  if (watched_.erase(resource) > 0) {
    after(Duration{1}, [this, resource] { send_frame(executor::ChangedFrame{resource}); });
  }
}

void AgentHost::kill_group(int process_group) {
  const auto found = std::ranges::find(running_, process_group,
                                       [](const auto& each) { return each.second.process_group; });
  if (found != running_.end()) {
    send_frame(executor::EndedFrame{
        .id = found->first, .exit_code = model::kOcfErrGeneric, .reason = "killed"});
    running_.erase(found);
  }
}

void AgentHost::receive(const std::string& bytes) {
  const executor::Frame frame = *executor::decode(bytes);
  if (const auto* action = std::get_if<executor::RunFrame>(&frame)) {
    plugin_ == "partial" ? observe(*action) : run(*action);
  } else if (const auto* unwatch = std::get_if<executor::UnwatchFrame>(&frame)) {
    watched_.erase(unwatch->resource);
  } else if (const auto* cancel = std::get_if<executor::CancelFrame>(&frame)) {
    if (!is_plugin() && running_.erase(cancel->id) > 0) {
      send_frame(executor::EndedFrame{.id = cancel->id,
                                      .ending = executor::Ending::timed_out,
                                      .exit_code = model::kOcfErrGeneric,
                                      .reason = "terminated"});
    }
  }
}

/// The observation of a partial plugin names the service's process, but not its role.
void AgentHost::observe(const executor::RunFrame& frame) {
  const auto service = node().services.find(frame.resource);
  const bool is_active = service != node().services.end();
  send_frame(executor::EndedFrame{
      .id = frame.id,
      .exit_code = is_active ? model::kOcfOk : model::kOcfNotRunning,
      .reason = is_active ? std::to_string(service->second.ready.time_since_epoch().count()) : ""});
}

void AgentHost::run(const executor::RunFrame& frame) {
  const model::ActionRequest request = request_of(frame);
  const bool is_fencing = frame.standard == "stonith";
  const AgentRun run = is_fencing ? run_fence_agent(world(), node(), request)
                                  : run_resource_agent(world(), node(), *this, request);
  const model::ActionOutcome& outcome = run.outcome;
  const bool hangs = outcome.status == model::OperationStatus::timed_out;
  if (frame.interval == Duration{0} || hangs) {
    world().trace("{} runs {} {}: rc {} after {} ms", node().name, frame.action, frame.resource,
                  outcome.exit_code, outcome.took.count());
  }
  Running& running = running_[frame.id] = {frame.resource};
  if (is_fencing) {
    running.process_group = node().next_pid();
    send_frame(executor::SpawnedFrame{frame.id, running.process_group});
  }
  if (hangs && is_plugin()) {
    return;  // Only the end of its host ends a native action.
  }
  executor::EndedFrame ended{
      .id = frame.id,
      .ending = ending_of(outcome),
      .exit_code = outcome.exit_code,
      .watched = !is_fencing && frame.interval > Duration{0} && world().scenario.has("watched"),
      .reason = outcome.exit_reason,
      .kinds = outcome.kinds ? std::optional(*outcome.kinds) : std::nullopt};
  if (!run.details.empty()) {
    send_frame(executor::ReportFrame{frame.id, model::AgentReport::Kind::details, run.details});
  }
  if (ended.watched) {
    watched_.insert(frame.resource);
  }
  after(outcome.took, [this, ended = std::move(ended), complete = run.on_completion] {
    if (running_.erase(ended.id) == 0) {
      return;
    }
    if (complete) {
      complete();
    }
    send_frame(ended);
  });
}

}  // namespace mainstay::simulation

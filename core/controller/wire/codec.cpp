// SPDX-License-Identifier: Apache-2.0
#include "core/controller/wire/codec.h"

#include "core/fencing/device.h"

namespace mainstay::controller {

void fields(Codec& codec, model::Node& node) {
  codec("id", node.id);
  codec("name", node.name);
}

void fields(Codec& codec, cib::Accepted& accepted) {
  codec.list(accepted.ring, accepted.version.admin_epoch, accepted.version.epoch);
}

void fields(Codec& codec, cib::Branch& branch) {
  codec.list(branch.id, branch.length);
}

void fields(Codec& codec, DispatchedAction& action) {
  codec("key", action.key);
  codec("node", action.node);
  codec("resource", action.resource);
  std::string task = action.task.name();
  codec("task", task);
  if (codec.is_reading()) {
    action.task = std::move(task);
  }
  codec("class", action.agent.standard);
  codec("provider", action.agent.provider);
  codec("type", action.agent.type);
  codec("interval", action.interval);
  codec("timeout", action.timeout);
  codec("on_fail", action.on_fail);
  codec("parameters", action.parameters);
  codec("meta", action.meta);
  codec.optional("own", action.own_parameters);
}

void fields(Codec& codec, QuorumInfo& quorum_info) {
  codec("dc", quorum_info.dc);
  codec("quorate", quorum_info.quorate);
  codec("hosts", quorum_info.hosts);
  codec("configured", quorum_info.configured);
  codec.optional("ring", quorum_info.ring);
  codec.optional("utc_offset", quorum_info.utc_offset);
}

void fields(Codec& codec, PlanReport& report) {
  codec("position", report.position);
  codec("idle", report.idle);
  codec("blocked", report.blocked);
  codec.optional("waiting", report.waiting);
  codec.optional("inputs", report.inputs);
}

void fields(Codec& codec, fencing::Attempt& attempt) {
  // The name "watchdog" means the built-in device, so a resource with that id has this name.
  constexpr const char* kResourceNamedWatchdog = "resource watchdog";
  const bool is_ambiguous =
      attempt.kind == fencing::DeviceKind::agent && attempt.device == fencing::kWatchdog;
  std::string device = is_ambiguous ? kResourceNamedWatchdog : attempt.device;
  codec("device", device);
  if (codec.is_reading()) {
    attempt.device = device == kResourceNamedWatchdog ? fencing::kWatchdog : device;
    attempt.kind =
        device == fencing::kWatchdog ? fencing::DeviceKind::watchdog : fencing::DeviceKind::agent;
  }
  codec("action", attempt.action);
  codec("executor", attempt.executor);
  codec("delay", attempt.delay);
  codec("timeout", attempt.timeout);
  codec("outcome", Numbered{attempt.outcome, fencing::Outcome::lost});
  codec("reason", Bytes{attempt.reason});
  codec.added("declined", attempt.declined);
}

void fields(Codec& codec, fencing::Timing& timing) {
  codec("timeout", ZeroIfNone{timing.timeout});
  codec("delay", timing.delay);
  codec("skips_device_delays", timing.skips_device_delays);
}

void fields(Codec& codec, fencing::Fencing& fencing) {
  codec("id", fencing.id);
  codec("target", fencing.target);
  codec("session", fencing.session);
  codec("action", fencing.action);
  codec("client", fencing.client);
  codec("origin", fencing.origin);
  codec("attempts", fencing.attempts);
  codec.added("timing", fencing.timing);
}

void fields(Codec& codec, fencing::PastFencing& past) {
  codec("target", past.target);
  codec("action", past.action);
  codec("client", past.client);
  codec("origin", past.origin);
  codec("delegate", past.delegate);
  codec("succeeded", past.succeeded);
  codec("reason", Bytes{past.reason});
  codec("ended", past.ended);
}

void fields(Codec& codec, LinkFault& fault) {
  codec.whole(Numbered{fault, LinkFault::rejected});
}

void fields(Codec& codec, Welcome& welcome) {
  codec("level", welcome.level);
  codec("boot", welcome.boot);
  codec("life", welcome.life);
  codec("session", welcome.session);
  codec("history", welcome.history);
  codec("acknowledged", welcome.acknowledged);
  codec("actions", welcome.actions);
  codec("runs_resources", welcome.runs_resources);
  codec.added("started", welcome.started);
}

void fields(Codec& codec, IdleRemotes& idle) {
  codec("hosts", idle.hosts);
  codec("nodes", idle.nodes);
}

void fields(Codec& codec, Migration& migration) {
  codec("resource", migration.resource);
  codec("source", migration.source);
  codec("target", migration.target);
}

}  // namespace mainstay::controller
